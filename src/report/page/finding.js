'use strict'
// What went wrong: the verdict, the rule, the operations that conflict, the events that led there, the line that replays it.

const Finding = (() => {
  const { finding } = Run
  const FAILED = 1 // how an operation ends that did not happen
  const SHOWN = 12 // so many operations of a core, and no more at once
  const FACT_MAX = 300 // a longer fact is folded, such as the list of the properties that cannot apply
  const FONT = Labels.font(12)
  const byId = id => document.getElementById(id)

  function element(tag, className, text) {
    const made = document.createElement(tag)
    if (className) made.className = className
    if (text !== undefined) made.textContent = text
    return made
  }

  // A button with number, place, words and time of a step of the story, which selects its event.
  function step({ number, row, place, words, isViolation, decisive }) {
    const button = element('button', `step${isViolation ? ' bad' : ''}${decisive.length > 0 ? ' decisive' : ''}`)
    button.type = 'button'
    button.dataset.row = row
    const when = element('span', 'when', Story.time(row))
    when.title = Run.timeOf(row)
    const what = element('span', 'what')
    what.append(element('b', '', Run.places[place] === 'world' ? '' : `${Run.places[place]} `), words)
    what.append(...decisive.map(Chances.draws))
    button.append(element('span', 'number', number), what, when)
    button.addEventListener('click', () => View.select(row))
    return button
  }

  function jump(row, text) {
    const button = element('button', 'jump', text)
    button.type = 'button'
    button.addEventListener('click', () => View.select(row))
    return button
  }

  function head() {
    const marks = { passed: ['✓', 'good'], violated: ['✕', 'bad'], no_progress: ['✕', 'bad'], nothing_to_check: ['○', 'neutral'] }
    const [mark, kind] = marks[finding.verdict] ?? ['?', 'unsure']
    const badge = byId('badge')
    badge.textContent = `${mark} ${finding.verdict.replaceAll('_', ' ').toUpperCase()}`
    badge.className = kind
    byId('finding').classList.add(kind)
    for (const [sentence, row] of Run.leads) {
      const lead = element('p', '', `${sentence} `)
      if (Story.stepAt.has(row)) lead.append(jump(row, `step ${Story.stepAt.get(row).number}`))
      byId('leads').append(lead)
    }
    if (finding.rule !== null) {
      const [name, statement] = finding.rule
      byId('rule').append(element('span', '', 'the rule '), element('b', 'mono', name), element('span', '', `: ${statement}`))
    }
    if (finding.replay !== null) {
      byId('command').textContent = finding.replay
      byId('replay').hidden = false
    }
    byId('copy').addEventListener('click', copy)
    const sentence = byId('sentence')
    sentence.classList.add('clamped')
    byId('more').addEventListener('click', () => {
      byId('more').textContent = sentence.classList.toggle('clamped') ? 'show all' : 'show less'
    })
  }

  async function copy() {
    try {
      await navigator.clipboard.writeText(finding.replay)
      byId('copy').textContent = 'copied'
    } catch {
      getSelection().selectAllChildren(byId('command'))
      byId('copy').textContent = 'selected'
    }
  }

  function chain() {
    for (const told of Story.steps) {
      const item = element('li')
      item.append(step(told))
      byId('causes').append(item)
    }
    // A conflict of answers is found when the run ends. The events are then those during the operations, without the
    // violation.
    if (Story.decisive.length === 0 && finding.words.length === 0 && finding.causes.every(row => Run.kind[row] !== Run.K.violated)) byId('led').textContent = 'Events during these operations'
    byId('names').textContent = Run.names
    byId('names').hidden = Run.names === null
    byId('chain').hidden = Story.steps.length === 0
    if (Story.steps.length === 0) return
    document.querySelector('main').classList.add('told')
    byId('chain').append(byId('besides'))
  }

  function waits() {
    for (const [name, sentences] of Run.waits) {
      const line = element('tr')
      const cell = element('td')
      cell.append(...sentences.map(sentence => element('div', '', sentence)))
      line.append(element('th', '', name), cell)
      byId('waiters').append(line)
    }
    byId('threads').lastElementChild.textContent = Run.threads
    byId('threads').hidden = Run.threads === ''
    byId('waits').hidden = Run.waits.length === 0 && Run.threads === ''
  }

  function besides() {
    const notes = byId('notes')
    if (finding.remedy !== null) byId('remedy').append(element('b', '', 'Correct behaviour: '), finding.remedy)
    byId('remedy').hidden = finding.remedy === null
    for (const [text, row] of finding.notes) {
      const item = element('li')
      item.append(row === null ? element('span', '', text) : jump(row, text))
      notes.append(item)
    }
    // The list of the longest valid order has its own sentence.
    if (finding.prefix !== null && Run.stops.every(({ sentence }) => sentence !== finding.prefix.sentence)) notes.append(element('li', '', finding.prefix.sentence))
    byId('besides').hidden = notes.childElementCount === 0
  }

  // An operation of the core, as a button that selects its end.
  function operationStep([index, why]) {
    const operation = Run.operations[index]
    const row = Math.max(operation.end, operation.invoke)
    const item = element('li')
    const button = element('button', 'step')
    button.type = 'button'
    button.dataset.row = row
    const what = element('span', '', said(operation) + (why === '' ? '' : ` — ${why}`))
    if (Run.unit !== 'line' && Lines.words(operation) !== '') what.append(element('small', 'when', ` ${Lines.words(operation)}`))
    button.append(element('span', 'when', span(operation)), element('span', '', Run.places[operation.place]), what)
    button.addEventListener('click', () => Choice.point(row))
    item.append(button)
    return item
  }

  // A large core shows its last operations. The others can be unfolded.
  function core() {
    const earlier = finding.conflict.slice(0, -SHOWN)
    byId('conflict').append(...finding.conflict.slice(-SHOWN).map(operationStep))
    if (earlier.length > 0) {
      byId('before').hidden = false
      byId('before').querySelector('summary').textContent = `${earlier.length} operations before these`
      byId('before').querySelector('ol').append(...earlier.map(operationStep))
    }
    if (finding.conflict.length === 1) byId('core').querySelector('h2').textContent = 'The operation that the violation is about'
    for (const sentence of finding.orders) byId('orders').append(element('li', '', sentence))
    // For two operations, the headline has the reason.
    byId('why').hidden = finding.orders.length === 0 || (finding.orders.length === 1 && finding.conflict.length <= 2)
    byId('orders').hidden = byId('why').hidden
    byId('core').hidden = finding.conflict.length === 0
  }

  const { isOpen } = Bars
  const said = operation => Run.texts[operation.text] + (isOpen(operation) ? ' ⇒ never answered' : '')
  const span = operation => `${moment(operation.invoke)} to ${isOpen(operation) ? 'never' : moment(operation.end)}`
  const moment = row => (row < 0 ? '?' : Run.timeOf(row))

  // Offers to show all of the sentence if this window hides a part of it.
  function fitSentence() {
    const sentence = byId('sentence')
    if (sentence.classList.contains('clamped')) byId('more').hidden = sentence.scrollHeight <= sentence.clientHeight + 2
  }

  // The operations in lanes, in the order of their invokes and returns. The distances have no meaning.
  function draw() {
    if (finding.conflict.length === 0) return
    const core = finding.conflict.slice(-SHOWN).map(([index]) => index)
    const before = core.length === finding.conflict.length ? (finding.prefix?.order ?? []).filter(index => !core.includes(index)) : []
    const drawn = [...before, ...core].map(index => ({ isBefore: before.includes(index), ...Run.operations[index] }))
    byId('figure').replaceChildren(figure(drawn, Math.max(byId('figure').clientWidth, 300)), element('p', 'caption', caption(before.length, core.length)))
  }

  function caption(before, core) {
    const sentences = ['Only the order of calls and returns is shown, not the time between them.']
    if (before > 0) sentences.push('The pale operations are not in conflict: they end the longest valid order.')
    const left = finding.conflict.length - core
    if (left > 0) sentences.push(`${left} operations before these are not drawn; all of them are in the list.`)
    return sentences.join(' ')
  }

  // One line for each client; more where operations of one client were under way at once.
  function inLines(drawn, rows) {
    const lines = []
    const places = [...new Set(drawn.map(operation => operation.place))].sort(Run.byName)
    for (const place of places) {
      const ends = []
      for (const operation of drawn.filter(operation => operation.place === place).sort((a, b) => a.invoke - b.invoke)) {
        const free = ends.findIndex(end => Depths.isFree(end, operation.invoke))
        const depth = free < 0 ? ends.length : free
        ends[depth] = isOpen(operation) ? Infinity : operation.end
        lines.push({ operation, place, line: depth, from: rows.indexOf(operation.invoke), to: isOpen(operation) ? rows.length : rows.indexOf(operation.end) })
      }
    }
    let top = 0
    for (const place of places) {
      const here = lines.filter(bar => bar.place === place)
      for (const bar of here) bar.line += top
      top += 1 + Math.max(...here.map(bar => bar.line)) - top
    }
    return { lines, places, count: top }
  }

  function figure(drawn, width) {
    const rows = [...new Set(drawn.flatMap(operation => [operation.invoke, operation.end]))].filter(row => row >= 0).sort((a, b) => a - b)
    const { lines, places, count } = inLines(drawn, rows)
    const names = places.map(place => Labels.breadth(Run.places[place], FONT))
    const [left, lane] = [Math.min(Math.max(34, ...names) + 16, width / 4), 46]
    const unit = (width - left - 30) / Math.max(rows.length, 1)
    // A call stands early in its unit and a return late, which leaves most of the line to the bars.
    const x = (step, share) => (step >= rows.length ? width - 1 : left + 10 + unit * (Math.max(step, 0) + share))
    const y = line => line * lane + 30
    const svg = shape('svg', { viewBox: `0 0 ${width} ${count * lane + 22}`, width, height: count * lane + 22, role: 'img' })
    for (const place of places) {
      const line = Math.min(...lines.filter(bar => bar.place === place).map(bar => bar.line))
      svg.append(fitted({ x: 4, y: y(line) + 4 }, Run.places[place], left - 6))
    }
    for (let line = 0; line < count; line++) svg.append(shape('line', { class: 'lane', x1: left, x2: width, y1: y(line), y2: y(line) }))
    const mark = Run.stops.some(({ index }) => Run.operations[index].end === Run.wrongRows[0]) ? 'the wrong answer ▴' : 'the last answer ▴'
    // How far the bars and labels of each line reach so far.
    const reaches = new Array(count).fill(left)
    for (const bar of lines) {
      const { operation, line } = bar
      const after = Math.min(width, ...lines.filter(other => other.line === line && other.from > bar.from).map(other => x(other.from, 0.05)))
      const [begin, end] = [x(bar.from, 0.05), Math.max(Math.min(x(bar.to, 0.75), after - 1), x(bar.from, 0.05) + 6)]
      const box = { x: begin, y: y(line) - 10, width: end - begin, height: 20, rx: 3 }
      svg.append(shape('rect', { class: operation.isBefore ? 'bar before' : operation.ending === FAILED ? 'bar failed' : 'bar', ...box }))
      const [from, to] = labelRoom(said(operation), [begin, end], [reaches[line], after])
      svg.append(fitted({ class: from === begin ? '' : 'beside', x: from + 5, y: y(line) + 4 }, said(operation), to - from - 9))
      reaches[line] = Math.max(end, to)
      const when = Labels.breadth(span(operation), FONT) <= end - begin ? span(operation) : moment(operation.invoke)
      svg.append(fitted({ class: 'dim', x: begin, y: y(line) - 14 }, when, after - begin - 6))
      if (!operation.isBefore && operation.end === Run.wrongRows[0]) svg.append(shape('text', { class: 'dim', x: end, y: y(line) + 23, 'text-anchor': 'end' }, mark))
    }
    return svg
  }

  // Where the words of an operation stand: in its bar, beside it, or across it. They get less room than they need only if
  // the free part of the line is too short.
  function labelRoom(text, [begin, end], [before, after]) {
    const needed = Math.ceil(Labels.breadth(text, FONT)) + 10
    const rooms = [[begin, end], [end, after], [Math.max(begin - needed - 1, before), begin], [begin, after]]
    const from = rooms.find(([from, to]) => to - from >= needed)?.[0] ?? Math.max(after - needed, before)
    return [from, Math.min(from + needed, after)]
  }

  // A text that is cut to its room. The tooltip has all of it.
  function fitted(attributes, text, room) {
    const made = shape('text', attributes, Labels.cut(text, FONT, room))
    if (made.textContent !== text) made.append(shape('title', {}, text))
    return made
  }

  function shape(tag, attributes, text) {
    const made = document.createElementNS('http://www.w3.org/2000/svg', tag)
    for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value)
    if (text !== undefined) made.textContent = text
    return made
  }

  function facts() {
    for (const [name, value] of [...Run.facts, ['rows', Run.n.toLocaleString('en')]]) {
      const isFolded = value.length > FACT_MAX
      const fact = isFolded ? element('details') : element('span', '', `${name} `)
      fact.append(...(isFolded ? [element('summary', '', name), value] : [element('b', '', value)]))
      byId('facts').append(fact, ' ')
    }
  }

  // Marks the steps that are the selected event.
  function mark() {
    for (const button of document.querySelectorAll('.step[data-row]')) button.classList.toggle('on', Number(button.dataset.row) === View.row)
  }

  function build() {
    head()
    Sweep.build()
    core()
    Cycle.build()
    Keys.build()
    waits()
    chain()
    Choice.build()
    Order.build()
    Subjects.build()
    besides()
    byId('finding').hidden = [...byId('finding').children].every(part => part.hidden)
    facts()
  }

  return { build, fitSentence, draw, mark, element, jump, operationStep }
})()
