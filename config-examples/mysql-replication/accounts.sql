-- The account for replication. The agent also uses it to control its local server.
set sql_log_bin = 0;
create user replica@'%' identified by 'change-me', replica@localhost identified by 'change-me';
grant replication slave on *.* to replica@'%';
grant all on *.* to replica@localhost;
-- The agent elects no primary until every server has a position.
set global gtid_slave_pos = '0-1-1';
