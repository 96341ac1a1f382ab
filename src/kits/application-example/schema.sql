create table payments (id bigserial primary key, order_id text not null unique, paid_at timestamptz default now());
create table outbox (id bigserial primary key, order_id text not null);
