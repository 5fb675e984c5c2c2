-- One element for each transaction and table. A lock lasts until its transaction ends.
select json_build_object(
  'watched', current_setting('track_counts')::boolean
    and exists (select from information_schema.chaos_locks where xid = 0)
    and (select count(*) = 3 from pg_event_trigger where evtname like 'chaos\_%' and evtenabled = 'A'),
  'locks', array(
    select row_to_json(longest) from (
      select distinct on (xid, relation) relation::bigint, mode, command, coalesce(rewrote, false) rewrote, host(client) client,
        min(began) over (partition by xid, relation) began,
        (select max(at) from information_schema.chaos_locks later where later.xid = scan.xid) ended
      from information_schema.chaos_locks scan where relation is not null
      order by xid, relation, coalesce(rewrote, false) desc, at - began desc) longest
    order by began))
