import { useLayoutEffect, useState } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { CUE_KINDS, needsMission } from '#shared/classroom/lesson/plan.ts'
import type { Cue, CuePosition, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { SLIDE_MARKDOWN_LENGTH_MAX } from '#shared/classroom/lesson/slides.ts'
import { changeTopic, withCurrentTopic } from '#shared/lesson/plans/change-topic.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { OWN_LESSON } from '#shared/lesson/plans/own-lesson.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import type { LessonPlanError } from '#shared/lesson/plans/plan-file.ts'
import { scheduleRounds } from '#shared/lesson/plans/round-setup.ts'
import type { ScheduledRound } from '#shared/lesson/plans/round-setup.ts'
import { missionIdAt, missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { lacksMission } from '#shared/lesson/topics.ts'
import type { Deck } from '#shared/lesson/markup/deck.ts'
import { sameJson } from '#shared/util/json.ts'
import { Button } from '../../../../components/index.ts'
import { Menu } from '../../../../components/menu.tsx'
import { UnsavedWorkNotice } from '../../../../components/unsaved-work.tsx'
import { getMissionIfLoaded } from '../../../../loader/missions.ts'
import { warnOfUnsavedWork } from '../../../../navigation/sign-out.ts'
import {
  discardDraft,
  findDraft,
  followStoredDrafts,
  hasUnstoredDraft,
  storeDraft,
} from '../../../../storage/lesson-drafts.ts'
import type { LessonDraft } from '../../../../storage/lesson-drafts.ts'
import { texts as controlTexts } from '#text/lesson-controls'
import { texts } from '#text/lesson-plans'
import type { InstructorSession } from '../../state/session.ts'
import { missionName, planName } from '../names.ts'
import { canBeAsked } from '../material/parts.tsx'
import { saveLesson } from '../saved-lessons.ts'
import { startLesson } from '../start-lesson.tsx'
import { exportLesson } from '../lesson-links.tsx'
import { InputField } from '../../../../components/input-field.tsx'
import {
  addCue,
  createDraft,
  newCue,
  originsOf,
  planOfDraft,
  removeSelected,
  replaceWithDeck,
  splitAllDecks,
  withRowSelected,
} from './edits.ts'
import { Outline } from './outline.tsx'
import { SelectedEntry } from './selected-entry.tsx'
import { formatLessonPlanError } from './format-error.ts'

const t = texts.edit

// A draft outlasts the editor.
warnOfUnsavedWork(hasUnstoredDraft)

interface LessonPlanEditorProps {
  session: InstructorSession
  initialPlan: LessonPlan
  /** Called once the class runs the edited lesson. */
  onDone(): void
  onBack(): void
}

/**
 * Edits a lesson. Every change is stored as a draft. Before the lesson is saved, exported or started, it passes the
 * same validation as a file.
 */
export function LessonPlanEditor({ session, initialPlan, onDone, onBack }: LessonPlanEditorProps) {
  const running = session.runningPlan.value
  const isRunning = (plan: LessonPlan): boolean => running !== null && sameJson(running.plan, plan)
  const draftOf = (plan: LessonPlan): LessonDraft =>
    createDraft(
      plan,
      plan.title ?? defaultTitleOf(plan),
      running !== null && isRunning(plan) ? running.at : firstSelectionOf(plan),
    )
  const [edited, setDraft] = useState(() => findDraft(initialPlan) ?? draftOf(initialPlan))
  const draft = withRowSelected(edited)
  /** The draft before the latest change, if that change removed, split or replaced something. */
  const [undoDraft, setUndoDraft] = useState<LessonDraft | null>(null)
  const [feedback, setFeedback] = useState<string | null>(null)
  const { base, plan } = draft
  const stored = findDraft(base)
  const rounds = scheduleInClass(session, plan)
  useLayoutEffect(() => {
    if (stored === undefined || sameJson(stored.plan, plan)) return
    setDraft(stored)
    setUndoDraft(null)
    setFeedback(t.otherTab)
  }, [stored])
  /** Returns whether another tab has changed the draft unnoticed. The editor then shows that version next. */
  const isStale = (): boolean => {
    const known = findDraft(base)
    followStoredDrafts()
    return findDraft(base) !== known && findDraft(base) !== undefined
  }
  const change = (next: LessonDraft): void => {
    if (isStale()) return
    setDraft(next)
    setUndoDraft(null)
    setFeedback(null)
    storeDraft(next)
  }
  const remove = (): void => {
    change(removeSelected(draft))
    setUndoDraft(draft)
  }
  const split = ({ slides, hadSettings, hiddenCount }: Deck): void => {
    change(replaceWithDeck(draft, slides))
    setUndoDraft(draft)
    const summary = t[hadSettings ? 'splitWithoutSettings' : 'split']({ count: slides.length })
    setFeedback(hiddenCount === 0 ? summary : `${summary} ${t.hiddenLeftOut({ count: hiddenCount })}`)
  }
  const replaceTopic = (missionId: string): void => {
    const changed = changeTopic(plan, missionId)
    change({
      ...withTopicOf(draft, changed),
      selected: { step: Math.min(draft.selected.step, changed.steps.length - 1) },
    })
    setUndoDraft(draft)
    setFeedback(t.topicChanged({ mission: missionName(missionId) }))
  }
  const discard = (): void => {
    if (isStale()) return
    discardDraft(base)
    setDraft(draftOf(base))
    setUndoDraft(draft)
    setFeedback(null)
  }
  /** Passes the valid lesson to `act`, or else selects the first error and describes it. */
  const withPlan = (act: (valid: LessonPlan) => unknown) => (): void => {
    if (isStale()) return
    const finished = splitAllDecks(draft)
    const refuse = (text: string, { step, cue }: Partial<CuePosition>): void => {
      if (step !== undefined) setDraft({ ...finished, selected: { step, cue } })
      setFeedback(text)
    }
    const incomplete = findIncompleteQuestion(finished.plan)
    if (incomplete !== undefined) return refuse(controlTexts.poll.needs, incomplete)
    const parsed = parseLessonPlan(JSON.stringify(planOfDraft(finished)))
    if (parsed.ok) act(parsed.plan)
    else refuse(describeError(finished.plan, parsed.error), parsed.error)
  }
  const save = async (valid: LessonPlan): Promise<void> => {
    const storedBefore = findDraft(base)?.plan ?? plan
    const saved = await saveLesson(session, valid, base)
    if (!saved.ok) return setFeedback(t.notSaved({ why: saved.reason }))
    const latest = findDraft(base)?.plan ?? plan
    discardDraft(base)
    // What was typed while the server answered is a draft of the saved lesson.
    if (!sameJson(latest, storedBefore)) return change({ ...draft, base: saved.value, plan: latest })
    setDraft({ ...draftOf(saved.value), selected: draft.selected })
    setUndoDraft(null)
    setFeedback(t.saved)
  }
  /** Starts or updates the lesson, even if its edits cannot be saved. They then stay a draft. */
  const run = async (valid: LessonPlan): Promise<void> => {
    const refused = rounds.find(({ unplayable }) => unplayable !== null)
    if (refused?.unplayable) {
      setDraft({ ...draft, selected: refused.at })
      return setFeedback(t.unplayable({ setting: refused.unplayable }))
    }
    const saved = findDraft(base) === undefined ? null : await saveLesson(session, valid, base)
    const titled = saved?.ok === true ? saved.value : valid
    if (isRunning(base)) {
      const origins = originsOf(splitAllDecks(draft))
      const isAccepted = await session.command({ kind: 'session-edit', plan: titled, origins })
      if (!isAccepted) return setFeedback(session.notice.peek())
    } else {
      const outcome = await startLesson(session, titled)
      if (outcome !== 'started') {
        // The draft has become the saved lesson, which later edits must replace.
        if (saved?.ok === true) {
          discardDraft(base)
          setDraft({ ...draftOf(saved.value), selected: draft.selected })
        }
        return setFeedback(outcome === 'refused' ? session.notice.peek() : saved?.ok === true ? t.saved : null)
      }
    }
    if (saved?.ok === false) session.showNotice(t.notSaved({ why: saved.reason }))
    else discardDraft(base)
    onDone()
  }
  return (
    <div class="plan-editor">
      <UnsavedWorkNotice />
      <div class="plan-row plan-head">
        <AddButtons draft={draft} onChange={change} />
        <InputField
          labelClass="plan-line"
          label={t.name}
          value={plan.title ?? ''}
          maxLength={TITLE_LENGTH_MAX}
          onInput={title => change({ ...draft, plan: { ...plan, title } })}
        />
        <p class="quiet">{t.total({ minutes: plannedMinutes(plan) })}</p>
      </div>
      <div class="plan-columns">
        <Outline draft={draft} rounds={rounds} onSelect={selected => setDraft({ ...draft, selected })} />
        <SelectedEntry
          session={session}
          draft={draft}
          rounds={rounds}
          onChange={next => change(withTopicOf(next, withCurrentTopic(next.plan)))}
          onRemove={remove}
          onSplit={split}
          onChangeTopic={replaceTopic}
        />
      </div>
      <footer>
        <p role="status">{feedback}</p>
        <div class="instructor-row">
          <Button kind="primary" icon="play" onClick={withPlan(run)}>
            {isRunning(base) ? t.apply : t.start}
          </Button>
          {!isRunning(base) && <Button onClick={withPlan(save)}>{t.save}</Button>}
          <Button kind="quiet" icon="save" onClick={withPlan(exportLesson)}>
            {t.file}
          </Button>
          <Button kind="quiet" icon="left" onClick={onBack}>
            {texts.label}
          </Button>
          {undoDraft !== null ? (
            <Button icon="undo" onClick={() => change(undoDraft)}>
              {t.undo}
            </Button>
          ) : (
            stored !== undefined && (
              <Button kind="quiet" onClick={discard}>
                {t.discard}
              </Button>
            )
          )}
        </div>
      </footer>
    </div>
  )
}

const findIncompleteQuestion = (plan: LessonPlan): CuePosition | undefined =>
  cuePositionsOf(plan).find(position => {
    const cue = cueAt(plan, position)
    return cue?.kind === 'question' && !canBeAsked(cue)
  })

/** Describes an error without the field names of the file, if it is in a slide. */
function describeError(plan: LessonPlan, error: LessonPlanError): string {
  const kind = cueAt(plan, { step: error.step ?? -1, cue: error.cue ?? -1 })?.kind
  if (kind === 'text') return t.invalidSlide({ max: SLIDE_MARKDOWN_LENGTH_MAX })
  return formatLessonPlanError(error)
}

interface DraftProps {
  draft: LessonDraft
  onChange(draft: LessonDraft): void
}

function AddButtons({ draft, onChange }: DraftProps) {
  const { step, cue = 0 } = draft.selected
  const missionId = missionIdAt(draft.plan, { step, cue })
  const add = (kind: Cue['kind']) => () => onChange(addCue(draft, newCue(kind, missionId)))
  const otherKinds = CUE_KINDS.filter(
    kind => !Object.hasOwn(t.kinds, kind) && !(needsMission(newCue(kind, missionId)) && lacksMission(missionId)),
  )
  return (
    <div class="plan-add">
      <Button kind="light" icon="plus" label={t.addRound} onClick={add('round')}>
        {t.kinds.round}
      </Button>
      <Button kind="light" icon="plus" label={t.addSlide} onClick={add('text')}>
        {t.kinds.text}
      </Button>
      <Button kind="light" icon="plus" label={t.addQuestion} onClick={add('question')}>
        {t.kinds.question}
      </Button>
      <Menu label={t.addCue}>
        {otherKinds.map(kind => (
          <Button key={kind} kind="quiet" onClick={add(kind)}>
            {texts.cues[kind]}
          </Button>
        ))}
      </Menu>
    </div>
  )
}

/** Returns the lesson's rounds as this class would play them, without those whose mission is still loading. */
function scheduleInClass(session: InstructorSession, plan: LessonPlan): ScheduledRound[] {
  const lobby = session.link.lobby.value
  const missions = missionIdsOf(plan).flatMap(id => getMissionIfLoaded(id) ?? [])
  if (lobby === null) return []
  const { missionId, clusterSize } = lobby
  return scheduleRounds(Object.fromEntries(missions.map(mission => [mission.id, mission])), plan, {
    missionId,
    clusterSize,
  })
}

/** An untitled lesson of one's own opens at its round, which is the first thing to choose. */
const firstSelectionOf = ({ ready, title }: LessonPlan): CuePosition => ({
  step: ready === OWN_LESSON && title === undefined ? 1 : 0,
  cue: 0,
})

const defaultTitleOf = ({ title: _typed, ...plan }: LessonPlan): string =>
  (plan.ready === OWN_LESSON ? planName(plan) : t.ownTitle({ title: planName(plan) })).slice(0, TITLE_LENGTH_MAX)

/** Returns the draft with another plan. A title that the instructor has not changed follows the plan's topic. */
function withTopicOf(draft: LessonDraft, plan: LessonPlan): LessonDraft {
  const hasDefaultTitle = draft.plan.title === defaultTitleOf(draft.plan)
  return { ...draft, plan: hasDefaultTitle ? { ...plan, title: defaultTitleOf(plan) } : plan }
}
