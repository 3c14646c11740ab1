import { Keyword, readEdn, ednToText } from './edn-reader.ts'
import type { Edn } from './edn-reader.ts'

/**
 * An independent implementation of what Jepsen's libraries require of a history: jepsen.history (dense indices, times,
 * pairing of invocations and completions), knossos.history (one operation per process at a time, a failure repeats its
 * invocation's value, no process is reused after `:info`), Jepsen's generator (a client continues as a process with the
 * same number modulo the client count), and the `:f` and `:value` that Knossos's models and Elle's rw-register expect.
 * Each error names its line, from 1.
 */

interface Op {
  line: number
  index: Edn
  type: string
  process: Edn
  f: string
  value: Edn
  time: Edn
}
type ReportError = (line: number, message: string) => void

const keywordName = (value: Edn | undefined): string => (value instanceof Keyword ? value.name : '?')

function parseOps(text: string, report: ReportError): Op[] {
  if (!text.endsWith('\n')) report(0, 'the last line has no end')
  return text
    .trimEnd()
    .split('\n')
    .flatMap((line, index): Op[] => {
      let map: Edn
      try {
        map = readEdn(line)
      } catch (error) {
        report(index + 1, `unreadable: ${String(error)}`)
        return []
      }
      if (!(map instanceof Map)) {
        report(index + 1, 'no map')
        return []
      }
      for (const key of [':index', ':type', ':process', ':f', ':value', ':time'])
        if (!map.has(key)) report(index + 1, `no ${key}`)
      const get = (key: string): Edn => map.get(key) ?? null
      return [
        {
          line: index + 1,
          index: get(':index'),
          type: keywordName(get(':type')),
          process: get(':process'),
          f: keywordName(get(':f')),
          value: get(':value'),
          time: get(':time'),
        },
      ]
    })
}

/** Returns the violations of the rules of jepsen.history and knossos.history. `clients` is the number of clients. */
export function historyErrors(text: string, clients: number): string[] {
  const errors: string[] = []
  const report: ReportError = (line, message) => {
    errors.push(`line ${line}: ${message}`)
  }
  const running = new Map<number, Op>()
  const dead = new Set<number>()
  let lastTime = 0
  let nemesis: Op | null = null
  for (const [position, op] of parseOps(text, report).entries()) {
    const { line, index, type, process, value, time, f } = op
    if (index !== position) report(line, `:index ${ednToText(index)} at place ${position}`)
    if (typeof time !== 'number' || !Number.isSafeInteger(time) || time < lastTime)
      report(line, `:time ${ednToText(time)} after ${lastTime}`)
    else lastTime = time
    if (process instanceof Keyword) {
      if (process.name !== 'nemesis' || type !== 'info')
        report(line, 'a process that is no number must be the nemesis, with :info')
      if (nemesis !== null && nemesis.f !== f) report(line, `the nemesis has not done ${nemesis.f} yet`)
      nemesis = nemesis === null ? op : null
      continue
    }
    if (typeof process !== 'number' || !Number.isSafeInteger(process) || process < 0) {
      report(line, `:process ${ednToText(process)}`)
      continue
    }
    if (dead.has(process)) report(line, `process ${process} is dead`)
    const call = running.get(process)
    if (type === 'invoke') {
      if (call !== undefined) report(line, `process ${process} is busy`)
      if (process >= clients && !dead.has(process - clients))
        report(line, `process ${process} begins before ${process - clients} has died`)
      running.set(process, op)
      continue
    }
    if (!['ok', 'fail', 'info'].includes(type)) report(line, `:type ${type}`)
    if (call === undefined) {
      report(line, `process ${process} completes what it has not begun`)
      continue
    }
    running.delete(process)
    if (call.f !== f) report(line, `:f ${f} completes ${call.f}`)
    if (type !== 'ok' && ednToText(call.value) !== ednToText(value))
      report(line, `${type} with ${ednToText(value)} completes ${ednToText(call.value)}`)
    if (type === 'info') dead.add(process)
  }
  if (nemesis !== null) report(0, `the nemesis has not done ${nemesis.f}`)
  for (const { line } of running.values()) report(line, 'has no completion')
  return errors
}

/** Returns the operations that Knossos's cas-register would reject. If `keyed`, values are `[key value]`. */
export function registerErrors(text: string, keyed: boolean): string[] {
  const errors: string[] = []
  const report: ReportError = (line, message) => {
    errors.push(`line ${line}: ${message}`)
  }
  const calls = new Map<string, Op>()
  for (const op of parseOps(text, report)) {
    if (op.process instanceof Keyword) continue
    if (keyed && !(Array.isArray(op.value) && op.value.length === 2 && typeof op.value[0] === 'string')) {
      report(op.line, 'no key')
      continue
    }
    const value = keyed ? ((op.value as Edn[])[1] ?? null) : op.value
    if (
      op.f === 'cas'
        ? !(Array.isArray(value) && value.length === 2)
        : op.f === 'write'
          ? value === null || Array.isArray(value)
          : op.f !== 'read' || Array.isArray(value)
    )
      report(op.line, `${op.f} of ${ednToText(value)}`)
    if (op.type === 'invoke') {
      if (op.f === 'read' && value !== null) report(op.line, 'a read that knows its answer')
      calls.set(ednToText(op.process), op)
    } else {
      const call = calls.get(ednToText(op.process))
      if (op.f !== 'read' && call !== undefined && ednToText(call.value) !== ednToText(op.value))
        report(op.line, `done with ${ednToText(op.value)}, called with ${ednToText(call.value)}`)
      if (
        keyed &&
        call !== undefined &&
        ednToText((call.value as Edn[])[0] ?? null) !== ednToText((op.value as Edn[])[0] ?? null)
      )
        report(op.line, 'another key')
    }
  }
  return errors
}

/** Returns what Elle's rw-register would reject. It needs micro-operations, one key type and unique writes per key. */
export function transactionErrors(text: string): string[] {
  const errors: string[] = []
  const report: ReportError = (line, message) => {
    errors.push(`line ${line}: ${message}`)
  }
  const written = new Set<string>()
  const calls = new Map<string, Edn[]>()
  for (const { line, process, type, f, value } of parseOps(text, report)) {
    if (process instanceof Keyword) continue
    if (f !== 'txn' || !Array.isArray(value) || value.length === 0) {
      report(line, 'no transaction')
      continue
    }
    for (const step of value) {
      if (
        !Array.isArray(step) ||
        step.length !== 3 ||
        !['r', 'w'].includes(keywordName(step[0])) ||
        typeof step[1] !== 'string'
      ) {
        report(line, `the step ${ednToText(step)}`)
        continue
      }
      if (type === 'invoke' && keywordName(step[0]) === 'r' && step[2] !== null)
        report(line, 'a read that knows its answer')
      if (keywordName(step[0]) === 'w' && step[2] === null) report(line, 'a write of nil, which is the start')
      if (type !== 'invoke' || keywordName(step[0]) !== 'w') continue
      if (written.has(ednToText(step))) report(line, `${ednToText(step)} is written twice`)
      written.add(ednToText(step))
    }
    const call = calls.get(ednToText(process))
    if (type === 'invoke') calls.set(ednToText(process), value)
    else if (call !== undefined && ednToText(value.map(withoutRead)) !== ednToText(call.map(withoutRead)))
      report(line, `${ednToText(value)} completes ${ednToText(call)}`)
  }
  return errors
}

const withoutRead = (step: Edn): Edn => (Array.isArray(step) && keywordName(step[0]) === 'r' ? step.slice(0, 2) : step)
