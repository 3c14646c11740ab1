// Tells the projector views which moment of a replay the class's question is about.

import { signal } from '@preact/signals'
import { useEffect, useLayoutEffect } from 'preact/hooks'
import type { Moment } from '#shared/classroom/lesson/plan.ts'
import { cueAt, ownMaterialOf } from '#shared/lesson/plans/cues.ts'
import { sameJson } from '#shared/util/json.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { texts } from '#text/ask-moment'
import { NewTabLink } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { firstVoteOf, momentChannel } from '../../../model/replay/moment-channel.ts'
import type { RecordedMoment } from '../../../model/replay/moment-channel.ts'
import { pathTo } from '../../../navigation/paths.ts'
import type { InstructorSession } from '../state/session.ts'

/** The projected replay's moment that this tab last asked about, and the text of that question. */
export const askedFromReplay = signal<{ text: string; moment: RecordedMoment } | null>(null)

/** Whether the recording of the lesson's current moment has turned out to be of no use. */
const isUnavailable = signal(false)

/** Returns the moment that the lesson has for the class's question. Ask can also put it outside its own step. */
function currentMoment(session: InstructorSession): Moment | undefined {
  const running = session.runningPlan.value
  const question = session.question.value
  if (running === null || question === null) return undefined
  const cues = [cueAt(running.plan, running.at), ...ownMaterialOf(running.plan)].filter(cue => cue?.kind === 'question')
  return cues.find(({ text, options }) => text === question.text && sameJson(options, question.options))?.moment
}

/** Returns the last disclosure of a vote. A question without a right answer ends with its votes. */
export const finalDisclosureOf = ({ correctAnswer }: QuestionView) => (correctAnswer === null ? 'votes' : 'answer')

/** Loads the lesson's current moment. Returns null if there is none. */
function useLessonMoment(session: InstructorSession) {
  const moment = currentMoment(session)
  const isLost = session.link.state.value === 'lost'
  const loaded = useLoaded(
    async signal => {
      if (moment === undefined || isLost) return null
      // Imported on demand, because it needs the simulation.
      const loader = await import('../../replay/load-class-recording.ts').catch(() => null)
      return { recording: loader && (await loader.loadClassRecording(session.code, moment.recording, signal)) }
    },
    [moment?.recording, isLost],
  )
  useEffect(() => void (isUnavailable.value = loaded?.recording === null), [loaded])
  if (moment === undefined || isLost) return null
  const recording = loaded === null ? 'loading' : (loaded.recording ?? 'unavailable')
  return { recording, fragment: moment.fragment } as const
}

/** Projects the moment of the current question, which comes from the lesson or from a projected replay. */
export function MomentProjection({ session }: { session: InstructorSession }) {
  const question = session.question.value
  const fromReplay = askedFromReplay.value
  const fromLesson = useLessonMoment(session)
  const moment = fromReplay !== null && fromReplay.text === question?.text ? fromReplay.moment : fromLesson
  const vote = question && firstVoteOf(question)
  const uncoveredAt = question && finalDisclosureOf(question)
  // A plain effect would wait for a timer, which a hidden tab delays by up to a second.
  useLayoutEffect(() => {
    if (moment === null || vote === null || uncoveredAt === null) return
    const { recording, fragment } = moment
    momentChannel.ask({ classCode: session.code, vote, uncoveredAt, recording, fragment })
  }, [moment?.recording, moment?.fragment, vote, uncoveredAt])
  useEffect(() => (vote === null ? undefined : () => void (askedFromReplay.value = null)), [vote])
  return null
}

/** Says that a question has a moment, and links to it. */
export function MomentLink({ moment: { recording, fragment } }: { moment: Moment }) {
  const hash = fragment.replace(/^#?/, '#')
  return (
    <p>
      {texts.hasMoment}{' '}
      <NewTabLink href={pathTo(`/replay/${encodeURIComponent(recording)}${hash}`)}>{texts.open}</NewTabLink>
    </p>
  )
}

/** For the notes: links to the current step's moment, or says why the projector does not show it. */
export function MomentNote({ session }: { session: InstructorSession }) {
  const moment = currentMoment(session)
  if (moment === undefined) return null
  return isUnavailable.value ? <p role="status">{texts.unavailable}</p> : <MomentLink moment={moment} />
}
