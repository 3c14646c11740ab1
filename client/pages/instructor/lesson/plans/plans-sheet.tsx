import { useEffect, useState } from 'preact/hooks'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { conceptsLecture, firstLesson, topicLesson } from '#shared/lesson/plans/presets.ts'
import { ownMaterialOf } from '#shared/lesson/plans/cues.ts'
import { newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { topics } from '#shared/lesson/topics.ts'
import { Button, FilePicker, Notice, Dialog } from '../../../../components/index.ts'
import { decodeLessonFragment } from '../../../../storage/lesson-import.ts'
import { lessonDrafts } from '../../../../storage/lesson-drafts.ts'
import { texts as fileTexts } from '#text/lesson-files'
import { texts } from '#text/lesson-plans'
import type { SessionProps } from '../../state/session.ts'
import { clearLinkedLessonFragment, linkedLessonFragment, linkedLessonTitle } from '../plan-link.ts'
import { editedLesson, ExportLessonsButton } from '../lesson-links.tsx'
import { planName, planNameAndLength } from '../names.ts'
import { removeLesson, savedLessons, savedLessonsError, saveLesson, useSavedLessons } from '../saved-lessons.ts'
import { startLesson } from '../start-lesson.tsx'
import { LessonPlanEditor } from './editor.tsx'
import { formatLessonPlanError } from './format-error.ts'
import { importLessons } from './import-lessons.ts'
import type { Feedback } from './import-lessons.ts'
import './plans.css'

const t = texts.choose

/** Modal dialog for choosing, importing and editing lesson plans. */
export function PlansSheet({ session, lobby }: SessionProps) {
  const edited = editedLesson.value
  const setEdited = (plan: LessonPlan | null): void => void (editedLesson.value = plan)
  const [feedback, setFeedback] = useState<Feedback | null>(null)
  const setError = (text: string | null): void => setFeedback(text === null ? null : { kind: 'error', text })
  const savedPlans = savedLessons.value
  const [deleted, setDeleted] = useState<LessonPlan | null>(null)
  const running = session.runningPlan.value
  const close = (): void => {
    session.closeSheet()
    setEdited(null)
  }
  // Closes even after a refusal: the dialog would cover its notice.
  const start = (plan: LessonPlan): void =>
    void startLesson(session, plan).then(outcome => outcome !== 'cancelled' && close())
  const save = async (plan: LessonPlan): Promise<void> => {
    const result = await saveLesson(session, plan)
    setError(result.ok ? null : result.reason)
  }
  const remove = async (plan: LessonPlan): Promise<void> => {
    const result = await removeLesson(session, plan)
    setError(result.ok ? null : result.reason)
    if (result.ok) setDeleted(plan)
  }
  /** Anyone can send a link, so its lesson opens in the editor and is saved only on request. */
  const openLink = async (hash: string): Promise<void> => {
    const result = await decodeLessonFragment(hash)
    if (result?.ok === true) return setEdited(result.plan)
    setError(`${t.fromLink}: ${result === null ? texts.wrong.brokenLink : formatLessonPlanError(result.error)}`)
  }
  useSavedLessons(session)
  useEffect(() => {
    const hash = linkedLessonFragment.peek()
    clearLinkedLessonFragment()
    if (hash !== null) void openLink(hash)
  }, [])
  useEffect(() => {
    const linked = [running?.plan, ...savedPlans].find(plan => plan && planName(plan) === linkedLessonTitle.peek())
    if (linked === undefined) return
    linkedLessonTitle.value = null
    setEdited(linked)
  }, [running, savedPlans])
  const renderRow = (plan: LessonPlan, onRemove?: () => void) => (
    <PlanRow key={planName(plan)} plan={plan} onStart={start} onChange={setEdited} onRemove={onRemove} />
  )
  return (
    <Dialog name="plans" key={edited === null} title={edited === null ? texts.label : texts.edit.title} onClose={close}>
      {edited !== null ? (
        <LessonPlanEditor session={session} initialPlan={edited} onDone={close} onBack={() => setEdited(null)} />
      ) : (
        <div class="session-plans">
          <div class="instructor-row">
            <Button kind="light" icon="plus" onClick={() => setEdited(newLesson(lobby.missionId))}>
              {texts.titles.own}
            </Button>
            <FilePicker
              label={fileTexts.import}
              kind="button button-plain"
              icon="open"
              accept=".json,application/json"
              onFile={file => void importLessons(session, file).then(setFeedback)}
            />
            <ExportLessonsButton session={session} />
          </div>
          {feedback !== null && <Notice kind={feedback.kind}>{feedback.text}</Notice>}
          {savedLessonsError.value !== null && <Notice kind="info">{savedLessonsError.value}</Notice>}
          {running !== null && (
            <div class="instructor-row">
              <b>{t.running({ title: planNameAndLength(running.plan) })}</b>
              <Button onClick={() => setEdited(running.plan)}>{t.change}</Button>
              <Button icon="again" onClick={() => start(running.plan)}>
                {t.restart}
              </Button>
            </div>
          )}
          {savedPlans.length + lessonDrafts.value.length > 0 && <h3>{t.own}</h3>}
          <ul>
            {lessonDrafts.value.map(({ base, plan }, index) => (
              <li key={index}>
                <div>
                  <b>{t.draft({ title: planName(plan) })}</b>
                </div>
                <Button onClick={() => setEdited(base)}>{t.resume}</Button>
              </li>
            ))}
            {savedPlans.map(plan => renderRow(plan, () => void remove(plan)))}
          </ul>
          {deleted !== null && !savedPlans.some(({ title }) => title === deleted.title) && (
            <div>
              <Button icon="undo" onClick={() => void save(deleted)}>
                {t.restore({ title: planName(deleted) })}
              </Button>
            </div>
          )}
          <h3>{t.builtIn}</h3>
          <ul>{[firstLesson, conceptsLecture].map(plan => renderRow(plan))}</ul>
          <details>
            <summary>{t.course}</summary>
            <ul>{topics.map(topic => renderRow(topicLesson(topic)))}</ul>
          </details>
        </div>
      )}
    </Dialog>
  )
}

interface PlanRowProps {
  plan: LessonPlan
  onStart(plan: LessonPlan): void
  onChange(plan: LessonPlan): void
  onRemove: (() => void) | undefined
}

function PlanRow({ plan, onStart, onChange, onRemove }: PlanRowProps) {
  const name = planNameAndLength(plan)
  const material = ownMaterialOf(plan)
  const slides = material.filter(({ kind }) => kind === 'text').length
  return (
    <li>
      <div>
        <b>{name}</b>
        {material.length > 0 && <p class="quiet">{t.material({ slides, questions: material.length - slides })}</p>}
      </div>
      {onRemove !== undefined && (
        <Button kind="quiet" label={t.removeOne({ title: name })} onClick={onRemove}>
          {t.remove}
        </Button>
      )}
      <Button kind="quiet" label={t.changeOne({ title: name })} onClick={() => onChange(plan)}>
        {t.change}
      </Button>
      <Button icon="play" label={t.start({ title: name })} onClick={() => onStart(plan)}>
        {t.begin}
      </Button>
    </li>
  )
}
