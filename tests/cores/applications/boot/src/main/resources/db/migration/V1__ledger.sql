create table booking (id bigserial primary key, key text, value text not null unique, booked_at timestamptz not null);
create table totals (key varchar(40) primary key, bookings bigint not null);
