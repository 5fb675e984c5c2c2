-- Records each table that a transaction reads from end to end while its own lock blocks the table's writes. The scans are counted by
-- the server, so an empty table shows the same as a large one. Everything is in information_schema, which schema tools leave alone.
drop event trigger if exists chaos_ddl_start;
drop event trigger if exists chaos_ddl_end;
drop event trigger if exists chaos_rewrite;
drop table if exists information_schema.chaos_locks;

-- No publication includes an unlogged table. A row without a relation marks a moment of its transaction.
create unlogged table information_schema.chaos_locks (
  xid bigint default txid_current(),
  at bigint default extract(epoch from clock_timestamp()) * 1000000,
  client inet default inet_client_addr(),
  relation oid, mode text, command text, rewrote boolean, began bigint, looks_left int default 0);
-- A crash or a failover empties the table, which this row reveals.
insert into information_schema.chaos_locks (xid) values (0);

-- The state of a transaction is in its local settings.
create or replace function information_schema.chaos_state(key text) returns text language sql
as $$ select nullif(current_setting('aeterna_chaos.' || key, true), '') $$;

-- Records the locked tables that were scanned since the last call. Returns whether any table is locked.
create or replace function information_schema.chaos_look(command text, spared oid[]) returns boolean language plpgsql as $$
declare
  scans jsonb := information_schema.chaos_state('scans');
  held record;
  locked boolean := false;
begin
  for held in
    select distinct on (l.relation) l.relation, l.mode
    from pg_locks l join pg_class c on c.oid = l.relation,
      array_position(array['AccessExclusiveLock', 'ExclusiveLock', 'ShareRowExclusiveLock', 'ShareLock'], l.mode) strength
    where l.pid = pg_backend_pid() and strength is not null and c.relkind = 'r' and c.relpersistence <> 't'
    order by l.relation, strength
  loop
    locked := true;
    -- The counters include earlier transactions of the session.
    if scans is not null and held.relation <> all (spared)
        and pg_stat_get_xact_numscans(held.relation) > coalesce((scans ->> held.relation::text)::bigint, 0) then
      insert into information_schema.chaos_locks (relation, mode, command, rewrote, began)
      values (held.relation, held.mode, command,
        held.relation = any (string_to_array(information_schema.chaos_state('rewritten'), ' ')::oid[]),
        information_schema.chaos_state('since')::bigint);
    end if;
  end loop;
  perform set_config('aeterna_chaos.since', (extract(epoch from clock_timestamp()) * 1000000)::bigint::text, true),
    set_config('aeterna_chaos.scans', coalesce(jsonb_object_agg(oid::text, pg_stat_get_xact_numscans(oid)), '{}')::text, true)
  from pg_class where relkind = 'r' and relnamespace <> 'pg_catalog'::regnamespace and pg_stat_get_xact_numscans(oid) > 0;
  return locked;
end $$;

-- No event trigger follows an UPDATE, so a deferred trigger looks again at the commit.
create or replace function information_schema.chaos_look_later(looks int) returns void language plpgsql as $$
declare
  moment bigint := extract(epoch from clock_timestamp()) * 1000000;
begin
  set constraints information_schema.chaos_commit deferred;
  perform set_config('aeterna_chaos.queued', moment::text, true);
  insert into information_schema.chaos_locks (at, looks_left) values (moment, looks);
end $$;

create or replace function information_schema.chaos_commit() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if new.at::text = information_schema.chaos_state('queued') then
    perform information_schema.chaos_look('', '{}');
    -- SET CONSTRAINTS ALL IMMEDIATE fires this trigger before the commit.
    perform information_schema.chaos_look_later(new.looks_left - 1);
  end if;
  return null;
exception when others then
  raise log 'aeterna-chaos could not examine the locks: %', sqlerrm;
  return null;
end $$;

create or replace function information_schema.chaos_ddl() returns event_trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if tg_event = 'table_rewrite' then
    perform set_config('aeterna_chaos.rewritten',
      concat_ws(' ', information_schema.chaos_state('rewritten'), pg_event_trigger_table_rewrite_oid()), true);
  elsif tg_event = 'ddl_command_start' then
    perform information_schema.chaos_look('', '{}');
  -- The check of a foreign key takes as long as its own table is large. The planner scans the other table only if that is cheaper.
  elsif information_schema.chaos_look(tg_tag, array(
      select confrelid from pg_constraint where contype = 'f' and conrelid in (select objid from pg_event_trigger_ddl_commands())
      except select objid from pg_event_trigger_ddl_commands()
      except select unnest(string_to_array(information_schema.chaos_state('rewritten'), ' ')::oid[]))) then
    perform information_schema.chaos_look_later(3);
  end if;
exception when others then
  raise log 'aeterna-chaos could not examine the locks: %', sqlerrm;
end $$;

create constraint trigger chaos_commit after insert on information_schema.chaos_locks initially deferred
for each row when (new.looks_left > 0) execute procedure information_schema.chaos_commit();
-- ALWAYS includes the sessions that set session_replication_role.
alter table information_schema.chaos_locks enable always trigger chaos_commit;
create event trigger chaos_ddl_start on ddl_command_start execute procedure information_schema.chaos_ddl();
create event trigger chaos_ddl_end on ddl_command_end execute procedure information_schema.chaos_ddl();
create event trigger chaos_rewrite on table_rewrite execute procedure information_schema.chaos_ddl();
alter event trigger chaos_ddl_start enable always;
alter event trigger chaos_ddl_end enable always;
alter event trigger chaos_rewrite enable always;
select true::text;
