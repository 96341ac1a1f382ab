'use strict'
// The logs of the nodes after the selected event: a row of cells for each node, as in figure 7 of the Raft paper.
// A column ends wherever any log changes its epoch or has a mark, so all records in a cell are alike.

const Logs = (() => {
  const { element } = Finding
  /** @typedef {{first: number, end: number, epoch: number}} Stretch */
  /** @typedef {{stretches: Stretch[], voters: Map<number, string>, durable: number, committed: number, snapshot: number, start: number}} Log */
  // Longer stretches of equal records are folded into one cell.
  const UNFOLDED_MAX = 3
  const COLOURS = 8
  // Only so many columns are drawn: the last ones, and those around the contested offset.
  const COLUMNS_MAX = 200
  /** @type {{contested: number | null, changes: [number, number, string, number, ...any[]][]}} */
  const { contested, changes } = Run.logs
  const hasLogs = changes.some(([, , what]) => what === 'appended')

  /** @param {number} row */
  function after(row) {
    /** @type {Map<number, Log>} */
    const logs = new Map(Nodes.places.map(place => [place, { stretches: [], voters: new Map(), durable: 0, committed: -1, snapshot: 0, start: 0 }]))
    for (const [at, place, what, offset, ...rest] of changes) {
      if (at > row) break
      const log = logs.get(place)
      if (log === undefined) continue
      const last = log.stretches[log.stretches.length - 1]
      if (what === 'appended' && last?.end === offset && last.epoch === rest[1]) last.end = rest[0]
      else if (what === 'appended') log.stretches.push({ first: offset, end: rest[0], epoch: rest[1] })
      else if (what === 'truncated') truncate(log, offset)
      else if (what === 'voters') log.voters.set(offset, rest[0])
      else if (what === 'durable' || what === 'committed' || what === 'snapshot' || what === 'start') log[what] = offset
    }
    return logs
  }

  /** @param {Log} log @param {number} end */
  function truncate(log, end) {
    log.stretches = log.stretches.filter(({ first }) => first < end).map(stretch => ({ ...stretch, end: Math.min(stretch.end, end) }))
    log.voters = new Map([...log.voters].filter(([offset]) => offset < end))
  }

  // The first and the end offset of each column.
  /** @param {Log[]} logs */
  function columnsOf(logs) {
    const alone = [...logs.flatMap(log => [...log.voters.keys()]), ...(contested === null ? [] : [contested])]
    const marks = logs.flatMap(log => [log.durable, log.snapshot, log.start, Math.max(log.committed, 0), ...log.stretches.flatMap(({ first, end }) => [first, end])])
    const bounds = [...new Set([...marks, ...alone.flatMap(offset => [offset, offset + 1])])].sort((a, b) => a - b)
    const columns = bounds.slice(1).flatMap((end, index) => {
      const first = bounds[index]
      return end - first > UNFOLDED_MAX ? [[first, end]] : Array.from({ length: end - first }, (_, step) => [first + step, first + step + 1])
    })
    const marked = columns.findIndex(([first]) => first === contested)
    return columns.filter((_, index) => index >= columns.length - COLUMNS_MAX || (marked >= 0 && Math.abs(index - marked) < 10))
  }

  /** @param {Log} log @param {number[]} column */
  function cell(log, [first, end]) {
    const epoch = log.stretches.find(stretch => stretch.first <= first && first < stretch.end)?.epoch
    const voters = log.voters.get(first)
    const made = element('td', first === contested ? 'contested' : '')
    if (log.committed === end) made.classList.add('committed')
    if ((epoch === undefined || first < log.start) && end > log.snapshot) return made
    const record = element('span', `record epoch${(epoch ?? 0) % COLOURS}`, `${epoch ?? ''}${voters === undefined ? '' : ' v'}`)
    const notes = [[end - first > 1, 'folded', `${end - first} records`], [end <= log.snapshot, 'snapshot', 'in a snapshot'],
      [end > Math.max(log.durable, log.snapshot), 'unsynced', 'not synced'], [voters !== undefined, 'voters', `changes the voters to ${voters}`]].filter(([holds]) => holds)
    record.classList.add(...notes.map(([, name]) => String(name)))
    record.title = [`offset ${first}`, ...(epoch === undefined ? [] : [`epoch ${epoch}`]), ...notes.map(([, , words]) => words)].join(', ')
    made.append(record)
    return made
  }

  function show() {
    const [section, table, moment, voters] = ['logs', 'cells', 'logmoment', 'logvoters'].map(id => document.getElementById(id))
    if (!hasLogs || !section || !table || !moment || !voters) return
    const logs = after(View.row)
    const columns = columnsOf([...logs.values()])
    const head = element('tr')
    head.append(element('th', '', 'offset'), ...columns.map(([first, end]) => element('th', first === contested ? 'contested' : '', end - first > 1 ? `${first}…${end - 1}` : String(first))))
    table.replaceChildren(head, ...[...logs].map(([place, log]) => {
      const line = element('tr')
      line.append(element('th', '', Run.places[place]), ...columns.map(column => cell(log, column)))
      return line
    }))
    const records = [...logs.values()].flatMap(log => [...log.voters]).sort((a, b) => a[0] - b[0])
    const named = [...new Set(records.map(([offset, nodes]) => `at ${offset}: ${nodes}`))].slice(-4)
    voters.textContent = named.length === 0 ? '' : `voters ${named.join('; ')}`
    moment.textContent = `after #${View.row}, at ${Run.timeOf(View.row)}`
    section.hidden = false
    const shown = head.querySelector('.contested') ?? head.lastElementChild
    if (table.parentElement && shown instanceof HTMLElement) table.parentElement.scrollLeft = shown.offsetLeft - table.parentElement.clientWidth / 2
  }

  return { show }
})()
