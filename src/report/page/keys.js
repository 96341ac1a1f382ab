'use strict'
// The violated keys of a history beside the one in the heading, each with the operations that contradict each other.

const Keys = (() => {
  const { element } = Finding
  // Further conflicts are folded.
  const OPEN_MAX = 3
  const OPERATIONS_MAX = 12

  function conflict([sentence, operations], index) {
    const [made, list] = [element('details'), element('ol', 'conflict')]
    made.open = index < OPEN_MAX
    list.append(...operations.slice(-OPERATIONS_MAX).map(operation => Finding.operationStep([operation, ''])))
    made.append(element('summary', '', `${sentence}.`), ...Cycle.of(index + 1), list)
    return made
  }

  function build() {
    const { further, violated, undecided } = Run.keys
    const section = document.getElementById('further')
    if (!section || further.length === 0) return
    section.append(...further.map(conflict))
    const marks = [violated.length > 0 ? 'The diagram tints all operations of a violated key red.' : '', undecided.length > 0 ? 'Those of an undecided key have a dashed outline.' : '']
    section.append(element('p', 'legend', marks.join(' ')))
    section.hidden = false
  }

  return { build }
})()
