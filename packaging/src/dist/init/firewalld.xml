<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate</short>
  <description>Traffic between the nodes of a Quorate cluster: the log, heartbeats, and joining with a token.</description>
  <port protocol="tcp" port="7480"/>
  <port protocol="udp" port="7481"/>
  <port protocol="tcp" port="7482"/>
</service>
