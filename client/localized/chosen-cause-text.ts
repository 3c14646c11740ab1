// The words around a chosen cause, which say so if it did not really happen.

import type { ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts } from '#text/projector'

const t = texts.cause

interface CauseWording {
  /** The headline of the question. */
  title: string
  /** Says where the cause comes from, such as a round of bots. Null for an ordinary violation by the class. */
  label: string | null
}

export function describeChosenCause({ slide: { symptom }, source, origin }: ChosenCause): CauseWording {
  const labels = { ...t.sources, class: null, future: t.whatIf.label({ time: formatClock(origin?.atMs ?? 0, 'm:ss') }) }
  return { title: source === 'future' ? t.whatIf.title({ symptom }) : symptom, label: labels[source] }
}
