/** Parses a log as ShiViz does, and applies the checks that ShiViz makes when it builds its graph. */

export interface LogEvent {
  text: string
  node: string
  clock: { readonly [node: string]: number }
}

/** Parses a log file with the expression in its first line. A delimiter in the second line is rejected. */
export function readLog(file: string): LogEvent[] {
  const [parser = '', delimiter = '', ...rest] = file.split('\n')
  if (delimiter.trim() !== '') throw new Error('several logs in one file')
  return readPasted(rest.join('\n'), parser)
}

/** Parses a pasted log with a separately supplied expression. */
export function readPasted(log: string, parser: string): LogEvent[] {
  return [...log.trim().matchAll(new RegExp(parser, 'gm'))].map(({ groups = {} }) => ({
    text: groups['event'] ?? '',
    node: groups['host'] ?? '',
    clock: JSON.parse(groups['clock'] ?? '') as LogEvent['clock'],
  }))
}

/**
 * Returns the errors that ShiViz would report: a clock that lacks its own entry, does not start at 1, increases by more
 * than 1, refers to a missing event, or does not dominate the clock of an event that it refers to.
 */
export function logErrors(events: readonly LogEvent[]): string[] {
  const counts: { [node: string]: number } = {}
  const errors = events.flatMap(({ node, clock }, index) => {
    const own = clock[node]
    const expected = (counts[node] ?? 0) + 1
    counts[node] = expected
    return own === expected ? [] : [`event ${index} of ${node} has ${own}, not ${expected}`]
  })
  for (const [index, { clock }] of events.entries()) {
    for (const [node, count] of Object.entries(clock))
      if (count < 1 || count > (counts[node] ?? 0))
        errors.push(`event ${index} knows event ${count} of ${node}, which is not there`)
  }
  const nth = new Map<string, LogEvent>()
  const counters: { [node: string]: number } = {}
  for (const event of events)
    nth.set(`${event.node} ${(counters[event.node] = (counters[event.node] ?? 0) + 1)}`, event)
  // A clock must dominate the clocks of the events that it refers to, including its node's previous event.
  for (const [index, { node, clock }] of events.entries()) {
    for (const [other, count] of Object.entries(clock)) {
      const known = nth.get(`${other} ${other === node ? count - 1 : count}`)
      if (
        known !== undefined &&
        Object.entries(known.clock).some(([third, thirdCount]) => (clock[third] ?? 0) < thirdCount)
      )
        errors.push(`event ${index} of ${node} knows event ${count} of ${other}, and not all that it knew`)
    }
  }
  return errors
}
