import type { ComponentChildren } from 'preact'
import type { Exercise } from '#shared/classroom/exercises.ts'
import type { Slide } from '#shared/classroom/lesson/slides.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { sheetName } from '#shared/lesson/sheets/ids.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { isOnPublicLink } from '../../navigation/paths.ts'
import { getHomeworkBaseUrl, stripProtocol } from '../../api/origins.ts'
import { texts } from '#text/slides'
import { ConceptCard } from '../cards/concept-card.tsx'
import { exerciseTitle, formatDateTime } from '../homework/exercise-text.ts'
import { lazyComponent } from '../hooks/use-loaded.ts'
import { buildGlossary } from '#shared/lesson/reading/glossary.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { DescriptionList } from '../tables.tsx'
import { FittedTextSlide } from './text-slide.tsx'
import './slides.css'

/** The missions whose glossaries define the key terms that the lesson's glossary lacks. */
const GLOSSARY_MISSIONS = ['quorum-store', 'election']

/** A slide with the glossary terms that classes ask about most. */
function KeyTermsSlide() {
  const missionGlossaries = Object.fromEntries(
    GLOSSARY_MISSIONS.map(id => [id, getMissionIfLoaded(id)?.lesson.glossary ?? {}]),
  )
  const glossary = buildGlossary(missionGlossaries)
  const entries = texts.terms.key.flatMap(keyTerm => glossary.find(({ term }) => term === keyTerm) ?? [])
  return (
    <div class="slide">
      <h2>{texts.terms.title}</h2>
      <DescriptionList class="slide-terms" items={entries.map(({ term, meanings }) => [term, meanings[0]?.text])} />
      <p class="slide-foot">{texts.terms.more}</p>
    </div>
  )
}

export interface SlideViewProps {
  /** Excludes round results, puzzles and challenges, which the projector view draws itself. */
  slide: Exclude<Slide, { kind: 'result' | 'puzzle' | 'challenge' | 'code' }>
  /** The class code. */
  code: string
  /** Returns how long the slide has been visible. */
  elapsedMs(): number
  /** Null if the slide is not a worksheet or the count is unknown. */
  submissionCount: number | null
  /** What the homework slide lists. */
  homework: readonly Exercise[]
}

/** Names a homework and its due date. */
export const describeHomework = (exercise: Exercise): string =>
  texts.home.due({ title: exerciseTitle(exercise), when: formatDateTime(exercise.dueAtMs) })

/** The largest 16:9 box that fits its container. Always uses the light theme. */
export function SlideBox({ children }: { children: ComponentChildren }) {
  return (
    <div class="slide-place">
      <div class="slide-box" data-theme="light">
        {children}
      </div>
    </div>
  )
}

/** Renders a slide between rounds, in both the projector view and the instructor view. Fills a `SlideBox`. */
export function SlideView({ slide, code, elapsedMs, submissionCount, homework }: SlideViewProps) {
  switch (slide.kind) {
    case 'card':
      return isConceptCardId(slide.card) ? <ConceptCard id={slide.card} /> : null
    case 'text':
      return <FittedTextSlide slide={slide} />
    case 'blank':
      return <div class="slide slide-blank" role="img" aria-label={texts.blank} />
    case 'sheet':
      return (
        <SheetSlide
          slide={slide}
          remainingMs={slide.minutes * 60_000 - elapsedMs()}
          submissionCount={submissionCount}
        />
      )
    case 'sentences':
      return <SentencesSlide count={slide.count} />
    case 'mistakes':
      return <LazyMistakesSlide {...slide} />
    case 'screens':
      return (
        <div class="slide slide-screens">
          <p>{texts.screens.title}</p>
          <h2>{texts.screens.ask}</h2>
          <p>{texts.screens[slide.part]}</p>
          <p class="slide-foot">{texts.screens.withoutSplit}</p>
        </div>
      )
    case 'terms':
      return <KeyTermsSlide />
    case 'home':
      return (
        <div class="slide">
          <h2>{texts.home.title}</h2>
          <ul class="slide-list">
            {homework.length === 0 && <li>{texts.home.nothing}</li>}
            {homework.map(exercise => (
              <li key={exercise.id}>{describeHomework(exercise)}</li>
            ))}
          </ul>
          {!isOnPublicLink && (
            <p class="slide-foot">
              {texts.home.where({ address: `${stripProtocol(getHomeworkBaseUrl())}/sheet?class=${code}` })}
            </p>
          )}
        </div>
      )
    case 'demo':
      // A projector view that follows the instructor view shows the cluster in place of this.
      return (
        <div class="slide slide-bots">
          <h2>{texts.bots.title({ mission: topicHeading(slide.missionId).name })}</h2>
          <p class="slide-foot">{texts.bots.elsewhere}</p>
        </div>
      )
  }
}

export function SentencesSlide({ count }: { count: number }) {
  return (
    <div class="slide">
      <h2>{texts.sentences.title}</h2>
      <ol class="slide-list">
        {texts.sentences.all.slice(0, count).map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ol>
    </div>
  )
}

interface SheetSlideProps extends Pick<SlideViewProps, 'submissionCount'> {
  slide: Extract<Slide, { kind: 'sheet' }>
  remainingMs: number
}

function SheetSlide({ slide: { sheet, question }, remainingMs, submissionCount }: SheetSlideProps) {
  return (
    <div class="slide slide-sheet">
      <p>{texts.sheet.kicker}</p>
      <h2>{sheetName(sheet)}</h2>
      <p class="slide-time" role="timer">
        {remainingMs > 0 ? (
          <>
            <b>{formatDuration(remainingMs)}</b> {texts.sheet.left}
          </>
        ) : (
          texts.sheet.over
        )}
      </p>
      <p class="slide-foot">
        <span>
          {texts.sheet.onScreen} {question !== undefined && texts.sheet.question({ n: question })}
        </span>
        <span role="status">{submissionCount !== null && texts.sheet.submittedCount({ count: submissionCount })}</span>
      </p>
    </div>
  )
}

/** Loads the names of all mistakes only when their slide is shown. */
export const LazyMistakesSlide = lazyComponent(async () => (await import('./mistakes.tsx')).MistakesSlide)
