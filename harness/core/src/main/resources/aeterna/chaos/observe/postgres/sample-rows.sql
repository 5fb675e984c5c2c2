-- Keeps a hash of each value in a sample of the rows of every table. A row is found again by its primary key, or else by its ctid.
drop table if exists information_schema.chaos_rows;
create unlogged table information_schema.chaos_rows (relation oid, name text, key jsonb, hashes jsonb);
-- A crash or a failover empties the table, which this row reveals.
insert into information_schema.chaos_rows (relation) values (0);
drop table if exists information_schema.chaos_columns;
create unlogged table information_schema.chaos_columns as
select attrelid relation, attnum, attname::text as name from pg_attribute where attnum > 0 and not attisdropped;

-- The text of a value does not depend on its type's width. A null has no hash, because filling it loses nothing.
create or replace function information_schema.chaos_hashes(one jsonb) returns jsonb language sql as $$
  select jsonb_object_agg(key, md5(case when jsonb_typeof(value) = 'number'
    then regexp_replace(value::text, '(\.\d*[1-9])0+$|\.0+$', '\1') else value #>> '{}' end))
  from jsonb_each(one)
$$;

-- The number of sampled rows in which a column has changed. The empty column stands for rows that are gone.
create or replace function information_schema.chaos_changes()
returns table (relation bigint, keyed boolean, "column" text, rows bigint) language plpgsql as $$
declare
  sampled record;
begin
  if not exists (select from information_schema.chaos_rows) then
    raise 'the server has lost the sample';
  end if;
  for sampled in
    select r.relation, c.oid::regclass now, not r.key ? 'ctid' keyed,
      -- A renamed column is compared under its old name, unless another column now has that.
      'information_schema.chaos_hashes(' || concat((
        select string_agg(format('jsonb_build_object(%L, t.%I) || ', was.name, a.attname), '')
        from information_schema.chaos_columns was join pg_attribute a using (attnum)
        where was.relation = c.oid and a.attrelid = c.oid and not a.attisdropped and a.attname <> was.name), 'to_jsonb(t.*))') hashes,
      (select string_agg(format('t.%1$I = k.%1$I', k), ' and ') from jsonb_object_keys(r.key) k) matches
    from (select distinct on (relation) * from information_schema.chaos_rows) r
      join pg_class c on c.oid = coalesce(to_regclass(r.name), r.relation)
  loop
    if not sampled.keyed then
      -- After a rewrite, another row can be in that place. So the values must match too, except for dropped columns and filled nulls.
      sampled.matches := format($match$t.ctid = (r.key ->> 'ctid')::tid and r.hashes || %s @> jsonb_strip_nulls(r.hashes)$match$, sampled.hashes);
    end if;
    begin
      return query execute format($query$
        with pair as (
          select r.hashes was, (select %3$s from only %1$s t where %2$s limit 1) now
          from information_schema.chaos_rows r, jsonb_populate_record(null::%1$s, r.key) k where r.relation = $1 offset 0)
        select $1::bigint, $2, key, count(*) from pair, jsonb_each_text(was) where now ? key and value is not null
          and now ->> key is distinct from value group by key
        union all select $1::bigint, $2, '', count(*) from pair where now is null having count(*) > 0$query$,
        sampled.now, sampled.matches, sampled.hashes) using sampled.relation, sampled.keyed;
    exception when undefined_column or data_exception then
      -- The table has another key, so none of the old rows can be found.
      return query select sampled.relation::bigint, sampled.keyed, ''::text, count(*)
      from information_schema.chaos_rows r where r.relation = sampled.relation;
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
