-- Keeps a hash of each value in a sample of the rows of every table. A row is found again by its primary key, or else by its ctid.
drop table if exists information_schema.chaos_rows;
create unlogged table information_schema.chaos_rows (relation oid, name text, key jsonb, hashes jsonb);

-- The text of a value does not depend on its type's width. A null has no hash, because filling it loses nothing.
create or replace function information_schema.chaos_hashes(one jsonb) returns jsonb language sql as $$
  select jsonb_object_agg(key, md5(case when jsonb_typeof(value) = 'number'
    then regexp_replace(value::text, '(\.\d*[1-9])0+$|\.0+$', '\1') else value #>> '{}' end))
  from jsonb_each(one)
$$;

-- Without a key, a row that has moved cannot be identified, so each of its values must still be somewhere in its column.
-- That search would disturb the measurement in a table above 1 MiB, whose moved rows therefore count as gone.
create or replace function information_schema.chaos_missing_values(sampled oid, now regclass)
returns table ("column" text, rows bigint) language plpgsql as $$
begin
  return query execute format($query$
    with pair as (
      select r.key place, r.hashes was,
        (select information_schema.chaos_hashes(to_jsonb(t.*)) from only %1$s t where t.ctid = (r.key ->> 'ctid')::tid) now
      from information_schema.chaos_rows r where r.relation = $1 offset 0),
    moved as (
      select place, key, value from pair, jsonb_each_text(was)
      where value is not null and now ->> key is distinct from value and key in (select attname from pg_attribute where attrelid = $2)),
    missing as (
      select key, value from moved except
      select one.key, one.value from only %1$s t, jsonb_each_text(information_schema.chaos_hashes(to_jsonb(t.*))) one
      where $3 and exists (select from moved))
    select case when $3 then key else '' end, count(distinct place) from moved join missing using (key, value) group by 1$query$,
    now) using sampled, now, pg_relation_size(now) <= 1024 * 1024;
end $$;

-- The number of sampled rows in which a column has changed. The empty column stands for rows that are gone.
create or replace function information_schema.chaos_changes() returns table (relation bigint, "column" text, rows bigint) language plpgsql as $$
declare
  sampled record;
begin
  for sampled in
    select distinct on (r.relation) r.relation, c.oid::regclass now, r.key ? 'ctid' keyless,
      (select string_agg(format('t.%1$I = k.%1$I', k), ' and ') from jsonb_object_keys(r.key) k) matches
    from information_schema.chaos_rows r join pg_class c on c.oid = coalesce(to_regclass(r.name), r.relation)
  loop
    if sampled.keyless then
      return query select sampled.relation::bigint, * from information_schema.chaos_missing_values(sampled.relation, sampled.now);
      continue;
    end if;
    begin
      return query execute format($query$
        with pair as (
          select r.hashes was, (select information_schema.chaos_hashes(to_jsonb(t.*)) from only %1$s t where %2$s limit 1) now
          from information_schema.chaos_rows r, jsonb_populate_record(null::%1$s, r.key) k where r.relation = $1 offset 0)
        select $1::bigint, key, count(*) from pair, jsonb_each_text(was) where now ? key and value is not null
          and now ->> key is distinct from value group by key
        union all select $1::bigint, '', count(*) from pair where now is null having count(*) > 0$query$,
        sampled.now, sampled.matches) using sampled.relation;
    exception when undefined_column or data_exception then
      -- The table has another key, so none of the old rows can be found.
      return query select sampled.relation::bigint, ''::text, count(*) from information_schema.chaos_rows r where r.relation = sampled.relation;
    end;
  end loop;
end $$;

do $$
declare
  keyed record;
begin
  for keyed in
    select c.oid, string_agg(format('%1$L, t.%1$I', coalesce(a.attname, 'ctid')), ', ') as key,
      pg_relation_size(c.oid) / 8192 + 1 as pages
    from pg_class c left join pg_index i on i.indrelid = c.oid and i.indisprimary
      left join pg_attribute a on a.attrelid = c.oid and a.attnum = any(i.indkey)
    where c.relkind = 'r' and c.relpersistence <> 't' and c.relnamespace::regnamespace::text not in ('pg_catalog', 'information_schema')
    group by c.oid
  loop
    -- At most 1,000 rows, from about 200 pages.
    execute format($query$
      insert into information_schema.chaos_rows
      select %1$s, %2$L, jsonb_build_object(%3$s), information_schema.chaos_hashes(to_jsonb(t.*))
      from only %2$s t tablesample system (%4$s) order by random() limit 1000$query$,
      keyed.oid, keyed.oid::regclass, keyed.key, least(100, 20000.0 / keyed.pages));
  end loop;
end $$;
select 'null'
