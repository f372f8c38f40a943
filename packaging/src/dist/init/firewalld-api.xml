<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate's API</short>
  <description>The page and the API of a Quorate node, which need a token, and its metrics, which need none.</description>
  <port protocol="tcp" port="7484"/>
  <port protocol="tcp" port="7485"/>
</service>
