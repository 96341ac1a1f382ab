'use strict'
// The lines of a history's file in which its operations are invoked and completed. The page of a run has none.

const Lines = (() => {
  const exist = Run.lines.length > 0

  // The lines of the invocation and the completion; 0 stands for none.
  /** @param {{ index: number }} operation @returns {[number, number]} */
  const of = ({ index }) => Run.lines[index] ?? [0, 0]

  // `line 7`, or `lines 7 and 9`; empty for an operation without a line.
  /** @param {{ index: number }} operation */
  function words(operation) {
    const [invoked, completed] = of(operation)
    if (invoked === 0) return ''
    return completed === 0 || completed === invoked ? `line ${invoked}` : `lines ${invoked} and ${completed}`
  }

  // The row that a line stands for; -1 if the page has none. A completion that tells no outcome has no row, and leads to its call.
  /** @param {number} line */
  function rowOf(line) {
    const operation = line === 0 ? undefined : Run.operations.find(operation => of(operation).includes(line))
    if (operation !== undefined) return of(operation)[1] === line ? Math.max(operation.end, operation.invoke) : operation.invoke
    return Run.unit === 'line' ? Run.exact.indexOf(BigInt(line)) : -1
  }

  return { exist, words, rowOf }
})()
