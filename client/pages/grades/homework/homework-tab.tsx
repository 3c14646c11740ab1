import { useEffect, useRef, useState } from 'preact/hooks'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { Button } from '../../../components/controls.tsx'
import { homeworkOfClass } from '../../../components/homework/homework-list.ts'
import type { HomeworkEntry } from '../../../components/homework/homework-list.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { startPollingOrigins } from '../../../link/api/origins.ts'
import { getMissionIfLoaded, isMissionLoading } from '../../../localized/missions.ts'
import { texts } from '#text/homework-tab'
import { clearPieceFromUrl, findPieceInUrl } from '../piece-url.ts'
import { SheetGrading } from '../sheets/sheets-tab.tsx'
import type { ClassWorkProps } from '../../../link/api/work.ts'
import { CodeImport } from './code-import.tsx'
import { ExerciseView } from './exercise-view.tsx'
import { AssignForm } from './assign-form.tsx'
import { useImportQueue } from './use-import-queue.ts'
import './homework-tab.css'

type View = 'form' | 'codes' | { id: string; isGrading?: boolean }

/** The homework tab: sets homework, shows and grades what was handed in, and imports codes. */
export function HomeworkTab(props: ClassWorkProps) {
  const loading = props.work.exercises.filter(({ mission }) => isMissionLoading(mission))
  // The tab waits for its missions only once, so that an exercise assigned elsewhere does not reset it.
  const isReady = useRef(false)
  isReady.current ||= loading.length === 0
  return isReady.current ? <Exercises {...props} /> : null
}

/** Returns the view that the URL asks for, by default the newest homework. */
function viewInUrl(entries: readonly HomeworkEntry[]): View {
  for (const { id, pieces } of entries) {
    const piece = findPieceInUrl(pieces)
    if (piece !== undefined) return { id, isGrading: piece.item.kind === 'sheet' }
  }
  const linkedId = new URLSearchParams(location.search).get('exercise')
  const entry = entries.find(({ id }) => id === linkedId) ?? entries[0]
  return entry === undefined || linkedId === 'new' ? 'form' : { id: entry.id }
}

function Exercises(props: ClassWorkProps) {
  const { work } = props
  const tasks = work.exercises.toReversed().flatMap((exercise): HomeworkTask[] => {
    const mission = getMissionIfLoaded(exercise.mission)
    return mission === null ? [] : [{ exercise, mission }]
  })
  const entries = homeworkOfClass(work)
  const [view, setView] = useState(() => viewInUrl(entries))
  const entry = typeof view === 'string' ? undefined : entries.find(({ id }) => id === view.id)
  const task = tasks.find(({ exercise }) => exercise.id === entry?.id)
  const queue = useImportQueue(props, tasks)
  useEffect(startPollingOrigins, [])
  useFileDrop((...files) => {
    setView('codes')
    void queue.addFiles(files)
  })
  const open = (id: string): void => {
    clearPieceFromUrl()
    setView({ id })
  }
  const hasSheets = entry !== undefined && entry.pieces.some(({ item }) => item.kind === 'sheet')
  if (hasSheets && typeof view !== 'string' && view.isGrading === true)
    return (
      <SheetGrading {...props} pieces={entry.pieces}>
        <Button kind="quiet" icon="left" onClick={() => open(entry.id)}>
          {texts.back}
        </Button>
      </SheetGrading>
    )
  const gradeButton = hasSheets && (
    <div>
      <Button kind="primary" onClick={() => setView({ id: entry.id, isGrading: true })}>
        {texts.grade}
      </Button>
    </div>
  )
  return (
    <div class="homework-tab">
      <nav aria-label={texts.list}>
        <Button icon="plus" pressed={view === 'form'} onClick={() => setView('form')}>
          {texts.form.title}
        </Button>
        {tasks.length > 0 && (
          <Button icon="open" pressed={view === 'codes'} onClick={() => setView('codes')}>
            {texts.codes.title}
          </Button>
        )}
        {entries.map(({ id, title, details }) => (
          <button
            key={id}
            type="button"
            class="homework-entry"
            aria-current={id === entry?.id}
            onClick={() => open(id)}
          >
            <b>{title}</b>
            {details.map(detail => (
              <small key={detail}>{detail}</small>
            ))}
          </button>
        ))}
      </nav>
      {task !== undefined ? (
        <ExerciseView key={task.exercise.id} {...props} task={task}>
          {gradeButton}
        </ExerciseView>
      ) : entry !== undefined ? (
        <section>
          <h2>{entry.title}</h2>
          <p class="quiet">{entry.details.join(' · ')}</p>
          {gradeButton}
        </section>
      ) : view === 'codes' ? (
        <CodeImport queue={queue} />
      ) : (
        <AssignForm {...props} onAssigned={open} />
      )}
    </div>
  )
}
