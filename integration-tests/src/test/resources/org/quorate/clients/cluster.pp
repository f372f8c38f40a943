# Every type of the module corosync: on the running cluster, and through a shadow CIB.
cs_property { 'stonith-enabled': value => 'false', provider => crm }
cs_rsc_defaults { 'migration-threshold': value => '7', provider => crm }

Cs_primitive {
  ensure          => present,
  provider        => crm,
  primitive_class => 'ocf',
  provided_by     => 'heartbeat',
  primitive_type  => 'Dummy',
  parameters      => { 'fake' => 'x' },
  operations      => [{ 'monitor' => { 'interval' => '10s' } }],
}
cs_primitive { ['pa', 'pb', 'pc', 'pd']: }
cs_group { 'pg': primitives => ['pa', 'pb'], provider => crm }
cs_clone { 'pd-clone': primitive => 'pd', interleave => true, provider => crm }
cs_location { 'pl': primitive => 'pc', node_name => 'n1', score => '50', provider => crm }
cs_colocation { 'pco': primitives => ['pg', 'pc'], provider => crm }
cs_order { 'po': first => 'pg', second => 'pc', provider => crm }

cs_shadow { 'staged': provider => crm, require => Cs_order['po'] }
cs_primitive { 'pe': cib => 'staged' }
cs_commit { 'staged': provider => crm }
