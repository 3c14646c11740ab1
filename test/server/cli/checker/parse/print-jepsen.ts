import type { History, Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/util/json.ts'

/** Formats one event of a Jepsen history as an EDN map. */
export const formatEvent = (process: number | string, type: string, f: string, value: string, more = ''): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}`

/** Formats a history as Jepsen would record it. Values of keyed operations are written as `[key value]`. */
export function formatJepsenHistory({ operations }: History): string {
  const edn = (value: Json | undefined): string =>
    value === null || value === undefined
      ? 'nil'
      : Array.isArray(value)
        ? `[${value.map(edn).join(' ')}]`
        : JSON.stringify(value)
  const event = (operation: Operation, type: string): string => {
    const { f, key, arg, result } = operation
    const value = edn(type === 'ok' && (arg === null || f === 'propose') ? result : arg)
    // Jepsen records a rejected compare-and-set as a failure.
    const eventType = f === 'cas' && type === 'ok' && result === false ? 'fail' : type
    return formatEvent(operation.client, eventType, f, key === null ? value : `[${edn(key)} ${value}]`)
  }
  const events = operations.flatMap(op => [
    { position: op.call, text: event(op, 'invoke') },
    ...(op.ret === null ? [] : [{ position: op.ret, text: event(op, op.status) }]),
  ])
  return events
    .sort((a, b) => a.position - b.position)
    .map(({ text }) => text)
    .join('\n')
}
