// The coach: a few scripted situations with time stopped, before a student's first round of a mission. A wrong pick is
// drawn, explained and undone. The right one plays on until its effect shows.

import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { actionsOf } from '#shared/analysis/decisions/situations.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { Explanation } from '#shared/sim/model/view/play.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'
import type { IconName } from '../../components/icon.tsx'
import { LiveBoard } from '../../components/stage/live-board.tsx'
import { loadTheme } from '../../storage/seats.ts'
import { drawLesson, NO_PROGRESS, optionOf, pickOption, prepareCoachLesson } from '../../model/student/coach-lesson.ts'
import type { CoachedSeat, LessonProgress, PreparedLesson } from '../../model/student/coach-lesson.ts'
import { createPacketAnimations } from '../../model/student/packet-animations.ts'
import { assignKeys } from '../../model/student/option-keys.ts'
import { texts } from '#text/coach'
import { DecisionCard, EventGlyph } from '../round/decision-card.tsx'
import type { DecisionButton } from '../round/decision-card.tsx'
import { PlayLayout } from '../round/play-layout.tsx'
import { Reader } from '../../components/reader.tsx'
import { asSentence, sentencesOf } from '../../model/announcement.ts'
import './coach.css'

/** What the coach says: an explanation, and what the student should do now. */
interface Remark extends Explanation {
  icon: IconName
  prompt: string
  /** Whether the board shows what could happen, rather than what the node knows. */
  isRisk?: boolean
}

function remarkOf(prepared: PreparedLesson, { wrongPickIds, frameIndex }: LessonProgress, isFirst: boolean): Remark {
  const { mission, lesson, ownNode, frames } = prepared
  if (frameIndex === frames.length) return { ...lesson.success, icon: 'check', prompt: texts.right }
  if (frameIndex !== null) return { title: texts.right, text: '', icon: 'play', prompt: texts.watch }
  const wrongPick = lesson.otherOptions[wrongPickIds.at(-1) ?? '']
  if (wrongPick !== undefined) return { ...wrongPick, icon: 'undo', prompt: texts.undone, isRisk: !wrongPick.isDetour }
  const introduction = isFirst
    ? { title: texts.youAre({ node: ownNode }), text: texts.firstSituation }
    : { title: mission.play.goal, text: texts.newSituation }
  return { ...(lesson.introduction ?? introduction), icon: 'down', prompt: texts.choose }
}

function optionsOf(
  { lesson, situation }: PreparedLesson,
  { wrongPickIds, frameIndex }: LessonProgress,
): DecisionButton[] {
  const stateOf = (id: string): NonNullable<DecisionButton['state']> => {
    if (wrongPickIds.includes(id)) return lesson.otherOptions[id]?.isDetour ? 'spent' : 'crossed'
    return frameIndex !== null && id === lesson.rightOption ? 'spent' : 'rest'
  }
  return assignKeys(situation.options).keyed.map(({ option: { id, label, note }, shortcut }) => ({
    id,
    label,
    note,
    shortcut,
    state: stateOf(id),
  }))
}

function RemarkBox({ remark: { title, text, icon, prompt, isRisk } }: { remark: Remark }) {
  return (
    <div class="coach-remark">
      <div>
        <h2>{title}</h2>
        <p>
          <Emphasis text={text} />
        </p>
      </div>
      <p class="coach-prompt">
        {isRisk === true && <span class="coach-risk">{texts.risk}</span>}
        <Icon name={icon} />
        {prompt}
      </p>
      <Reader subject={title + text} getLines={() => [asSentence(title), ...sentencesOf(text), prompt]} />
    </div>
  )
}

function Steps({ index, count }: { index: number; count: number }) {
  return (
    <p class="coach-steps">
      <span aria-hidden="true">
        {Array.from({ length: count }, (_, step) => (
          <i class={step <= index ? 'is-reached' : undefined} />
        ))}
      </span>
      <span class="coach-step-count">{texts.progress({ n: index + 1, count })}</span>
    </p>
  )
}

/** Returns the student's progress in a lesson, and plays its sequel frame by frame, with the messages of each. */
function useLessonProgress(prepared: PreparedLesson) {
  const [state, setState] = useState({ prepared, progress: NO_PROGRESS })
  const progress = state.prepared === prepared ? state.progress : NO_PROGRESS
  const packets = useMemo(createPacketAnimations, [prepared])
  const { frameIndex } = progress
  useLayoutEffect(() => {
    const frame = frameIndex === null ? undefined : prepared.frames[frameIndex]
    if (frameIndex === null || frame === undefined) return
    for (const event of frame.node.events)
      if (event.kind === 'sent' || event.kind === 'delivered')
        packets.add({ mission: prepared.mission, self: frame.node.self }, event, performance.now())
    const advance = (): void => setState({ prepared, progress: { ...progress, frameIndex: frameIndex + 1 } })
    const timer = setTimeout(advance, frame.durationMs)
    return () => clearTimeout(timer)
  }, [prepared, frameIndex])
  const pick = (id: string): void => setState({ prepared, progress: pickOption(prepared, progress, id) })
  return { progress, packets, pick }
}

export interface CoachProps extends CoachedSeat {
  mission: Mission
  hasBasicLessons: boolean
  /** Adds the lessons of `MissionPlay.cooperativeCoach`. */
  hasCooperativeLessons: boolean
  /** Leaves out the lessons that only a class needs. */
  isSelfPaced: boolean
  /** Called when the student finishes or skips the coach. */
  onDone(): void
}

/** Shows the lessons of a mission and role, one after another. */
export function Coach({
  mission,
  ownNode,
  role,
  hasBasicLessons,
  hasCooperativeLessons,
  isSelfPaced,
  onDone,
}: CoachProps) {
  const lessons = useMemo(
    () => [
      ...(hasBasicLessons ? mission.play.coach(role).filter(({ isClassOnly }) => !(isClassOnly && isSelfPaced)) : []),
      ...(hasCooperativeLessons ? (mission.play.cooperativeCoach?.() ?? []) : []),
    ],
    [mission, role, hasBasicLessons, hasCooperativeLessons, isSelfPaced],
  )
  const [index, setIndex] = useState(0)
  const [drafts, setDrafts] = useState<readonly PartialAction[]>([])
  const prepared = useMemo(
    () => prepareCoachLesson(mission, { ownNode, role }, lessons[index] ?? fail('the coach has a lesson'), drafts),
    [lessons, ownNode, index, drafts],
  )
  const { progress, packets, pick } = useLessonProgress(prepared)
  const { situation, lesson, frames } = prepared
  const isLast = index === lessons.length - 1
  const isSolved = progress.frameIndex === frames.length
  const isPlaying = progress.frameIndex !== null && !isSolved
  const hasPicked = progress.frameIndex !== null || progress.wrongPickIds.length > 0
  const rightLabel = situation.options.find(({ id }) => id === lesson.rightOption)?.label ?? ''
  // On a page that scrolls, each lesson starts with the board in view.
  useEffect(() => {
    scrollTo(0, 0)
  }, [index])
  // The pressed option is gone, and the keyboard focus would be lost with it.
  useEffect(() => {
    if (isSolved) document.querySelector<HTMLElement>('.decision-option')?.focus({ preventScroll: true })
  }, [isSolved])

  function act(action: PartialAction): void {
    if (action.kind === lesson.draftKind) return setDrafts([...drafts, action])
    const option = optionOf(situation, action)
    if (option !== undefined) pick(option.id)
  }
  function press(id: string): void {
    const [action] = actionsOf(situation.options.filter(option => option.id === id))
    if (action === undefined || action.kind !== lesson.draftKind) pick(id)
    else if (!isPlaying) act(action)
  }
  function showNextLesson(): void {
    setDrafts([])
    setIndex(index + 1)
  }

  return (
    <PlayLayout
      title={topicHeading(mission.id).name}
      centre={
        !isPlaying && (
          <span class="coach-paused">
            <Icon name="pause" />
            {texts.paused}
          </span>
        )
      }
      tools={
        <>
          <Steps index={index} count={lessons.length} />
          <button type="button" class="play-tool coach-skip" onClick={onDone}>
            {texts.skip}
          </button>
        </>
      }
      board={
        <LiveBoard
          draw={(size, explored) => drawLesson(prepared, progress, { size, explored })}
          resetKey={JSON.stringify([index, progress])}
          packets={() => packets.at(performance.now())}
          nowMs={() => performance.now()}
          theme={loadTheme()}
          isDisabled={isPlaying}
          onAction={act}
        />
      }
      remark={<RemarkBox remark={remarkOf(prepared, progress, index === 0)} />}
      card={
        <DecisionCard
          cardKey={`lesson ${index + 1}`}
          glyph={<EventGlyph mission={mission} event={situation.event} />}
          facts={progress.frameIndex === null ? situation.facts : texts.chosen({ option: rightLabel })}
          getBoard={
            progress.frameIndex === null
              ? () => drawLesson(prepared, NO_PROGRESS, { size: WIDE_BOARD, explored: {} })
              : undefined
          }
          rule={hasPicked ? situation.rule : undefined}
          options={
            isSolved ? [{ id: 'next', label: isLast ? texts.finish : texts.next }] : optionsOf(prepared, progress)
          }
          onPress={id => {
            if (!isSolved) press(id)
            else if (isLast) onDone()
            else showNextLesson()
          }}
        />
      }
    />
  )
}
