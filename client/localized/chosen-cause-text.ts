// The words around a chosen cause. If it is a future, they say which of its moments did not really happen.

import type { ChosenCause } from '#shared/debrief/cause/choose.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { texts } from '#text/projector'

const t = texts.cause

interface CauseWording {
  /** The headline of the question. */
  title: string
  /** Where the slide comes from, unless it simply happened. */
  label: string | null
  /** One for each moment. */
  headings: string[]
  readAloud: string
}

export function describeChosenCause({ slide, source, origin }: ChosenCause): CauseWording {
  const { moments, symptom } = slide
  const isFuture = source === 'future'
  const realCount = isFuture ? moments.findIndex(({ step }) => step === 'decision') + 1 : moments.length
  const sentences = moments.map(({ sentence }) => sentence)
  const labels = { ...t.sources, class: null, future: t.whatIf.label({ time: formatClock(origin?.atMs ?? 0, 'm:ss') }) }
  return {
    title: isFuture ? t.whatIf.title({ symptom }) : symptom,
    label: labels[source],
    headings: moments.map(({ step, isReply }, index) => {
      const { steps, clientSaw } = index < realCount ? t : t.whatIf
      return step === 'effect' && isReply ? clientSaw : steps[step]
    }),
    readAloud: (realCount < moments.length ? sentences.toSpliced(realCount, 0, t.whatIf.aloud) : sentences).join(' '),
  }
}
