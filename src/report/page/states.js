'use strict'
// The whole of a state whose words leave a part out. It is computed from the changes of the steps before it, once a reader expands it.

const States = (() => {
  /** @typedef {{ index: number, state: string, isWrong?: boolean }} Step */
  /** @type {{ kind: string, initial: string, operations: [number, string, string][] } | undefined} */
  const changes = Run.changes
  const fold = /** @type {HTMLDetailsElement} */ (document.getElementById('state'))
  /** @type {Step | undefined} */
  let shown

  // The changes of a step's object up to that step, each as a word and a value. The order of an object ends before its wrong answer.
  /** @param {Step} step @param {[number, string, string][]} all */
  function changesUpTo({ index, isWrong }, all) {
    /** @type {number[]} */
    const order = Run.order.map(([operation]) => operation)
    const done = isWrong ? order : order.slice(0, order.indexOf(index) + 1)
    return done.filter(operation => all[operation][0] === all[index][0]).map(operation => ({ word: all[operation][1], value: all[operation][2] }))
  }

  // Integers by their values, and then the other texts.
  /** @param {string[]} elements */
  function sorted(elements) {
    const isInteger = (/** @type {string} */ text) => Number.isInteger(Number(text))
    const integers = elements.filter(isInteger).sort((one, other) => Number(one) - Number(other))
    return [...integers, ...elements.filter(text => !isInteger(text)).sort()]
  }

  /** @param {Step} step */
  function whole(step) {
    if (changes === undefined) return ''
    const done = changesUpTo(step, changes.operations)
    if (changes.kind === 'queue') {
      const inserted = done.filter(({ word }) => word === 'insert').map(({ value }) => value)
      return `[${inserted.slice(done.filter(({ word }) => word === 'take').length).join(', ')}]`
    }
    const elements = new Set()
    let text = changes.initial
    for (const { word, value } of done) {
      if (word === 'insert') elements.add(value)
      else if (word === 'discard') elements.delete(value)
      else if (word === 'write') text = value
      else if (word === 'append') text = (text === 'nil' ? '' : text) + value
    }
    return changes.kind === 'set' ? `{${sorted([...elements]).join(', ')}}` : text
  }

  function fill() {
    const words = /** @type {HTMLElement} */ (fold.lastElementChild)
    words.textContent = fold.open && shown !== undefined ? whole(shown) : ''
  }

  // Offers the whole state of a step with this number, if its words are abridged.
  /** @param {Step | undefined} step @param {number} number */
  function offer(step, number) {
    const summary = /** @type {HTMLElement} */ (fold.firstElementChild)
    const abridged = step !== undefined && whole(step).length > step.state.length ? step : undefined
    fold.hidden = abridged === undefined
    summary.textContent = `the whole state ${step?.isWrong ? 'before the wrong answer' : `after step ${number}`}`
    if (abridged === shown) return
    shown = abridged
    fill()
  }

  fold.addEventListener('toggle', fill)

  return { offer }
})()
