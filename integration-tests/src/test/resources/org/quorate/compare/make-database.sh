# Writes an ext4 image with a small MariaDB database to the file $1.
set -e
cd /run/shared
mkdir -p made/data
chown mysql:mysql made/data
mariadb-install-db --defaults-file=/run/shared/my.cnf --datadir="$PWD/made/data" --user=mysql --skip-test-db
mariadbd --defaults-file=/run/shared/my.cnf --datadir="$PWD/made/data" --user=mysql --bootstrap <<'END'
flush privileges;
create database shop;
create table shop.written (row int auto_increment primary key);
create user client@'%';
grant all on shop.* to client@'%';
END
mkfs.ext4 -q -d made "$1" 160M
rm -r made
