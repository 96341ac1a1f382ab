'use strict'
// The story of a failure: its numbered steps, the messages between them, and a scale that gives each step its own room.

const Story = (() => {
  const { K, S, finding } = Run
  // The distance of two steps on the scale. It is large because the address of the page keeps whole numbers.
  const UNIT = 1e9
  // Before the first step and after the last one, so many events take the room of one step.
  const ROWS_OUTSIDE = 24
  const STEP_PIXELS = 21

  const told = finding.causes.map((row, index) => {
    const times = finding.times[index] > 1 ? `, ${finding.times[index]} times in a row` : ''
    // A fault that hits one node stands in the lane of this node.
    const hit = finding.hits[index]
    const [place, words] = Nodes.of.has(hit?.[0]) ? hit : [Run.place[row], finding.words[index] || Run.label(row)]
    return { row, place, words: words + times }
  })
  // The decisive events that `why` has found are steps, too.
  const decisive = (Run.chances?.why.decisive ?? []).map((event, index) => ({ ...event, row: Run.chances.rows[index] })).sort((a, b) => a.row - b.row)
  for (const { row } of decisive) {
    if (told.some(step => step.row === row)) continue
    const later = told.findIndex(step => step.row > row)
    told.splice(later < 0 ? told.length : later, 0, { row, place: Run.place[row], words: Run.label(row) })
  }
  const steps = told.map((step, index) =>
    ({ ...step, number: index + 1, isViolation: Run.kind[step.row] === K.violated, decisive: decisive.filter(({ row }) => row === step.row) }))
  const stepAt = new Map(steps.map(step => [step.row, step]))
  const operations = finding.conflict.slice(-12).map(([index]) => Run.operations[index])

  // The arrival of the message that a node or client was handling at this event; -1 if there is none.
  function trigger(row) {
    let found = row
    while (found >= 0 && Run.place[found] === Run.place[row] && Run.kind[found] !== K.received) found = Run.cause[found]
    return found >= 0 && Run.place[found] === Run.place[row] && Run.cause[found] >= 0 ? found : -1
  }

  // The response to a request for a vote that has arrived; -1 if there is none. It may have waited for the disk.
  function ballot(arrival) {
    const isVote = row => Run.subkind[row] === S.vote
    const after = isVote(arrival) ? [...Run.effects(arrival)] : []
    for (const row of after) {
      if (Run.kind[row] === K.disk) after.push(...Run.effects(row))
      if (Run.kind[row] === K.sent && Run.peer[row] === Run.peer[arrival] && isVote(row)) return row
    }
    return -1
  }

  // By the rows of their sending: the messages that are steps, those that led to a step, and the votes that they asked for.
  const messages = new Set()
  // The first step to which a message led.
  const leadsTo = new Map()
  for (const { row, number } of steps) {
    if (Run.kind[row] === K.sent) messages.add(row)
    const arrival = Run.kind[row] === K.sent ? -1 : trigger(row)
    // A broker handles many requests at once, so the last one that it got may be about other records.
    if (arrival < 0 || (row !== arrival && Run.brokers !== undefined && !(Run.cause[arrival] in Run.brokers.carriers))) continue
    if (!leadsTo.has(Run.cause[arrival])) leadsTo.set(Run.cause[arrival], row)
    // The story begins with its first step, not with what led to that.
    if (number > 1 || row === arrival) messages.add(Run.cause[arrival])
    const back = ballot(arrival)
    if (back >= 0 && Run.arrives[back] >= 0 && Run.arrives[back] <= steps[steps.length - 1].row) messages.add(back)
  }

  const ends = operations.flatMap(({ invoke, end }) => [invoke, end]).filter(row => row >= 0)
  const rows = new Set([...stepAt.keys(), ...ends, ...[...messages].flatMap(row => [row, Run.arrives[row]])])
  rows.delete(-1)
  const places = new Set([...[...rows].map(row => Run.place[row]), ...[...messages].map(row => Run.peer[row])])

  // Whether the diagram shows an event while the other messages are folded.
  function has(row) {
    if (Run.kind[row] === K.fault) return rows.has(row) || Run.subkind[row] !== S.frequentFault
    return rows.has(row) || Run.kind[row] === K.down || Run.kind[row] === K.started
  }

  // The scale is linear in the number of events between two marks: the steps, the ends of the conflicting operations, and
  // the crash before a restart.
  const crashes = steps.filter(({ row }) => Run.kind[row] === K.started).map(({ row, place }) => {
    const { role } = Nodes.of.get(place)
    return role.at[Nodes.index(role, row - 1)]
  })
  const marks = [...new Set([...stepAt.keys(), ...ends, ...crashes.filter(row => row > steps[0].row)])].sort((a, b) => a - b)
  const lasts = Run.at[marks[marks.length - 1]] - Run.at[marks[0]]
  // Whether much of the story's time passes between two of its events.
  const isLong = (from, to) => Run.at[to] - Run.at[from] > Math.max(lasts / 4, 5e7)
  function room(from, to) {
    const [before, after] = [stepAt.get(from), stepAt.get(to)]
    const least = before === undefined || after === undefined ? 0.7 : before.place === after.place ? 1.1 : 1
    return (least + (isLong(from, to) ? 0.5 : 0)) * UNIT
  }
  const outside = UNIT / ROWS_OUTSIDE
  const values = [marks.length > 0 ? marks[0] * outside + 2 * UNIT : 0]
  for (let index = 1; index < marks.length; index++) values.push(values[index - 1] + room(marks[index - 1], marks[index]))

  // Takes a value from one ascending list to the other; `slope` holds beyond their ends.
  function convert(value, from, to, slope) {
    const next = Run.lowerBound(from, value)
    if (next === 0) return to[0] + (value - from[0]) * slope
    if (next === from.length) return to[next - 1] + (value - from[next - 1]) * slope
    return to[next - 1] + ((value - from[next - 1]) / (from[next] - from[next - 1])) * (to[next] - to[next - 1])
  }

  const x = row => convert(row, marks, values, outside)
  const rowAt = value => convert(value, values, marks, 1 / outside)
  const margin = Math.max(0.6 * UNIT, (values[values.length - 1] - values[0]) / 14)
  const whole = { from: values[0] - margin, to: values[values.length - 1] + margin }
  // The story in a diagram of this width. A narrow one has only the last steps, so that their numbers keep apart.
  const frame = width => ({ from: Math.max(whole.from, whole.to - (width / STEP_PIXELS) * UNIT), to: whole.to })
  const last = steps.length > 0 ? Math.max(x(Run.n), whole.to) : 1

  // The time of a step, in milliseconds if the story is long enough for that.
  const digits = lasts === 0 || lasts > 5e6 ? 3 : 6
  const time = row => `${(Number(Run.exact[row]) / 1e9).toFixed(digits)} s`

  return { steps, stepAt, decisive, operations, messages, leadsTo, places, has, isLong, x, rowAt, frame, last, time }
})()
