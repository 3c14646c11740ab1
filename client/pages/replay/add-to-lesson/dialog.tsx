// The dialog that adds a replay's moment or its faults to a lesson. While it is open, the page is connected to the
// class as one of its instructor views, because only those know and change the running lesson.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts } from '#text/add-to-lesson'
import { texts as controlTexts } from '#text/lesson-controls'
import { texts as planTexts } from '#text/lesson-plans'
import { texts as replayTexts } from '#text/replay'
import { NewTabLink } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { Button, Dialog, Form, SegmentedControl, SelectField } from '../../../components/index.ts'
import { screenToAskAbout, withBoardSummary } from '../../../model/replay/moment-question.ts'
import { momentAt } from '../../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../../model/replay/navigator.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { lessonPath } from '../../../navigation/lesson-address.ts'
import { pathTo } from '../../../navigation/paths.ts'
import type { SavedClass } from '../../../storage/saved-classes.ts'
import { canBeAsked, withoutEmptyOptions } from '../../instructor/lesson/material/parts.tsx'
import { QuestionEditor } from '../../instructor/lesson/material/question-editor.tsx'
import { planName } from '../../instructor/lesson/names.ts'
import { refreshLessons, savedLessons } from '../../instructor/lesson/saved-lessons.ts'
import { ReplaceLessonDialog, startLesson } from '../../instructor/lesson/start-lesson.tsx'
import type { InstructorSession } from '../../instructor/state/session.ts'
import { currentQuestion } from '../asked-question.ts'
import { cueOfRound, faultsOfRound } from '../round-faults.ts'
import { useInstructorSession } from '../use-instructor-session.ts'
import { addStep } from './add-step.ts'
import type { AddedCue, AddedStep, LessonTarget } from './add-step.ts'
import '../../instructor/lesson/poll/poll.css'
import './dialog.css'

const KINDS = ['question', 'round'] as const

interface AddToLessonProps {
  navigator: ReplayNavigator
  /** The id of the class's recording. Null for a round of no class, of which only the faults can be added. */
  id: string | null
  /** The classes whose lessons are offered. The first is chosen. */
  classes: readonly [SavedClass, ...SavedClass[]]
  onClose: () => void
}

/** Returns a round's faults as a lesson's round, and why they cannot be added, if so. */
function prepareRound(round: ReplayRound) {
  const { mission } = round
  const plan = faultsOfRound(round)
  const cue = cueOfRound(round, plan)
  const nodes = nodeCountOf(mission, cue.clusterSize)
  const error = validatePlan({ [mission.id]: mission }, plan, { mission, nodes, position: cue.position ?? null })
  const unfit = error && texts.unfit({ why: formatPlanError(error) })
  return { mission, plan, cue, nodes, refusal: plan.steps.length === 0 ? texts.noFaults : unfit }
}

function FaultList({ mission, plan: { steps }, nodes, refusal }: ReturnType<typeof prepareRound>) {
  if (refusal !== null) return <p>{refusal}</p>
  return (
    <>
      <p>{texts.round({ mission: topicHeading(mission.id).name, nodes })}</p>
      <ol class="add-faults">
        {steps.map(step => (
          <li>
            <time class="mono">{formatClock(step.atMs, 'm:ss')}</time> {describeStep(step, steps, mission)}
          </li>
        ))}
      </ol>
    </>
  )
}

/** Connects to a class and lists the lessons that can take a step: the running one, the saved ones and a new one. */
function useLessons(savedClass: SavedClass, missionId: string) {
  const session = useInstructorSession(savedClass)
  const fetched = useLoaded(() => refreshLessons(session), [session])
  const running = session.runningPlan.value?.plan
  // A class that has ended refuses the connection, and still has its saved lessons.
  const isLoaded = fetched !== null && (!fetched.ok || session.link.state.value !== 'connecting')
  const saved = fetched?.ok ? savedLessons.value.filter(plan => !sameJson(plan, running)) : []
  const choices: { name: string; target: LessonTarget }[] = [
    ...(running ? [{ name: texts.running({ title: planName(running) }), target: { kind: 'running' } } as const] : []),
    ...saved.map(planName).map(title => ({ name: title, target: { kind: 'saved', title } }) as const),
    { name: texts.newLesson, target: { kind: 'new', missionId } },
  ]
  return { session, choices, isLoaded, error: fetched?.ok === false ? fetched.reason : null }
}

function Added({ session, added, onClose }: { session: InstructorSession; added: AddedStep; onClose: () => void }) {
  const { code } = session
  const title = planName(added.plan)
  const box = useRef<HTMLDivElement>(null)
  // The pressed button is gone.
  useEffect(() => box.current?.focus(), [])
  const canStart = added.isNew && session.link.state.value !== 'refused'
  const start = async (): Promise<void> => {
    if ((await startLesson(session, added.plan)) === 'started') location.assign(pathTo(`/instructor#${code}`))
  }
  return (
    <div class="add-to-lesson" ref={box} tabIndex={-1}>
      <p role="status">
        {texts.added({ title, step: added.step + 1 })} {added.note} {session.notice.value}
      </p>
      <div class="instructor-row">
        {canStart && (
          <Button kind="primary" icon="play" onClick={() => void start()}>
            {planTexts.edit.start}
          </Button>
        )}
        <NewTabLink class={`button button-${canStart ? 'plain' : 'primary'}`} href={lessonPath(code, title)}>
          {texts.openLesson}
        </NewTabLink>
        <Button onClick={onClose}>{texts.back}</Button>
      </div>
      <ReplaceLessonDialog />
    </div>
  )
}

function AddForm({ navigator, id, classes, onClose }: AddToLessonProps) {
  const { round } = navigator
  // The replay may be playing behind the dialog.
  const [{ position, fragment }] = useState(() => ({
    position: navigator.position,
    fragment: navigator.momentFragment,
  }))
  const moment = useMemo(() => momentAt(navigator, position), [])
  const offered = useMemo(() => currentQuestion(navigator, moment), [])
  const faults = useMemo(() => prepareRound(round), [])
  const [kind, setKind] = useState<(typeof KINDS)[number]>(id === null ? 'round' : 'question')
  const [question, setQuestion] = useState<QuestionCue>(offered)
  const [chosenClass, setChosenClass] = useState(classes[0])
  const { session, choices, isLoaded, error } = useLessons(chosenClass, round.mission.id)
  const [chosenTarget, setChosenTarget] = useState<LessonTarget | null>(null)
  const [outcome, setOutcome] = useState<Awaited<ReturnType<typeof addStep>> | null>(null)
  const isAdding = useRef(false)
  if (outcome?.ok) return <Added session={session} added={outcome.value} onClose={onClose} />

  const target = chosenTarget ?? choices[0]?.target
  const isQuestion = id !== null && kind === 'question'
  const cue: AddedCue = isQuestion
    ? { ...withBoardSummary(round.mission, moment, withoutEmptyOptions(question)), moment: { recording: id, fragment } }
    : faults.cue
  const questionRefusal = canBeAsked(question) ? null : controlTexts.poll.needs
  const refusal = isLoaded ? (isQuestion ? questionRefusal : faults.refusal) : texts.loading
  const add = async (): Promise<void> => {
    if (refusal !== null || target === undefined || isAdding.current) return
    isAdding.current = true
    setOutcome(await addStep(session, target, cue))
    isAdding.current = false
  }
  return (
    <Form class="add-to-lesson" onSubmit={() => void add()}>
      {id !== null && (
        <SegmentedControl
          label={texts.what}
          value={kind}
          options={KINDS.map(value => ({ value, label: texts.kinds[value] }))}
          onChange={setKind}
        />
      )}
      {isQuestion ? (
        <>
          <p class="quiet">
            {screenToAskAbout(moment) === null ? texts.showsCluster(position) : texts.showsNode(position)}{' '}
            {!canBeAsked(offered) && texts.needsTyping}
          </p>
          <QuestionEditor question={question} nodes={round.replayed.recording.header.nodes} onChange={setQuestion} />
        </>
      ) : (
        <FaultList {...faults} />
      )}
      <footer>
        <p role="alert">{outcome?.reason ?? error}</p>
        {classes.length > 1 && (
          <SelectField
            label={texts.class}
            value={classes.indexOf(chosenClass)}
            options={[...classes.keys()]}
            nameOf={index => classes[index]?.title ?? ''}
            onChange={index => {
              setChosenClass(classes[index] ?? chosenClass)
              setChosenTarget(null)
            }}
          />
        )}
        <SelectField
          label={texts.lesson}
          value={choices.findIndex(choice => sameJson(choice.target, target))}
          options={[...choices.keys()]}
          nameOf={index => choices[index]?.name ?? ''}
          onChange={index => setChosenTarget(choices[index]?.target ?? null)}
        />
        <Button kind="primary" type="submit" icon="plus" disabledReason={refusal}>
          {texts.add}
        </Button>
      </footer>
    </Form>
  )
}

export function AddToLessonDialog(props: AddToLessonProps) {
  return (
    <Dialog name="add-to-lesson" title={replayTexts.tools.addToLesson} onClose={props.onClose}>
      <AddForm {...props} />
    </Dialog>
  )
}
