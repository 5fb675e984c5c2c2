-- The argument is the size in bytes up to which a table's rows are counted.
select coalesce(json_agg(json_build_object(
  'id', c.oid::bigint,
  'name', case n.nspname when 'public' then '' else n.nspname || '.' end || c.relname,
  'counted', case when pg_relation_size(c.oid) <= %d then (xpath('//n/text()',
    query_to_xml('select count(*) n from only ' || c.oid::regclass, false, true, '')))[1]::text::bigint end,
  'estimated', pg_stat_get_live_tuples(c.oid),
  'inserted', pg_stat_get_tuples_inserted(c.oid),
  'deleted', pg_stat_get_tuples_deleted(c.oid))), '[]')
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.relkind = 'r' and c.relpersistence <> 't' and n.nspname not in ('pg_catalog', 'information_schema')
