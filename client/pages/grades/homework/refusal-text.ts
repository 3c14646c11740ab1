import { formatClock } from '#shared/i18n/format.ts'
import type { CodeRejection } from '#shared/lesson/homework/check.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import { texts } from '#text/homework-tab'

const t = texts.refusals

/** Returns a sentence that tells the instructor why a code was rejected. */
export function formatCodeRefusal(refusal: CodeRejection): string {
  switch (refusal.code) {
    case 'cut-off':
      return t.cutOff[refusal.at]
    case 'impossible': {
      const why = refusal.reason?.code ?? 'over'
      const reason =
        why === 'over' || why === 'crashed' || why === 'message-gone' || why === 'request-gone' ? why : 'value'
      return `${t.impossible({ move: refusal.move, time: formatClock(refusal.atMs, 'm:ss') })} ${t.why[reason]}`
    }
    case 'too-fast':
      return t.tooFast({ time: formatClock(refusal.atMs, 'm:ss') })
    case 'does-not-follow':
      return t.otherRound
    case 'changed':
    case 'too-long':
    case 'other-exercise':
    case 'other-version':
    case 'unreadable':
    case 'runaway':
      return t[refusal.code]
    default:
      return unreachable(refusal)
  }
}
