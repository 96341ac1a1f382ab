module kraftbed/kit

go 1.25.0
