// `/course` lists the topics, and shows the one in its fragment, or else the one to which Continue leads.

import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { findTopic, topics } from '#shared/lesson/topics.ts'
import type { Topic } from '#shared/lesson/topics.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { sum, sumBy } from '#shared/util/arithmetic.ts'
import { texts } from '#text/course'
import { texts as cardIndex } from '#text/lesson/card-index'
import { currentFragment } from '../../boot/query-copy.ts'
import { ContinueTo } from '../../components/course/continue.tsx'
import { TopicIcon } from '../../components/course/topic-icon.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { UnsavedWorkNotice } from '../../components/unsaved-work.tsx'
import { isStaticSite, pathTo } from '../../navigation/paths.ts'
import { sheetPath } from '../../navigation/sheet-address.ts'
import { loadProgress } from '../../storage/progress.ts'
import type { Progress } from '../../storage/progress.ts'
import { findNext, findNextInTopic, finishedShareOf, isPostponed, starsOf } from '../../model/course/items.ts'
import { courseItems, describeTopicEnd, stepsOf } from '../../model/course/outline.ts'
import { BuildIt } from './build-it.tsx'
import { ProgressFileButtons } from './progress-file-buttons.tsx'
import { StepSection } from './step.tsx'

const scoredItems = courseItems.filter(({ kind }) => kind !== 'ending')

/** One bar for each step of a topic, filled as far as the step is finished. Postponed puzzles do not count. */
function ProgressBars({ topic, progress }: { topic: Topic; progress: Progress }) {
  const steps = stepsOf(topic.id).map(({ items }) =>
    items.filter(item => !isPostponed(item)).map(item => finishedShareOf(item, progress)),
  )
  const all = steps.flat()
  return (
    <span
      class="course-bars"
      role="img"
      aria-label={texts.finished({ count: all.filter(share => share === 1).length, total: all.length })}
    >
      {steps.map(step => (
        <span>
          <i style={{ width: `${(100 * sum(step)) / step.length}%` }} />
        </span>
      ))}
    </span>
  )
}

function TopicList({ current, nextId, progress }: { current: Topic; nextId: string | undefined; progress: Progress }) {
  const list = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [current])
  return (
    <nav class="course-topics" aria-label={texts.topics} ref={list}>
      {topics.map((topic, index) => (
        <a
          href={`#${topic.id}`}
          class={topic.id === nextId ? 'is-next' : undefined}
          aria-current={topic === current ? 'page' : undefined}
        >
          <small>{index + 1}</small> <TopicIcon topic={topic} /> <b>{topicHeading(topic.id).name}</b>{' '}
          <ProgressBars topic={topic} progress={progress} />
        </a>
      ))}
    </nav>
  )
}

const LinkGroup = ({ label, children }: { label: string; children: ComponentChildren }) => (
  <p>
    <span>{label}</span> {children}
  </p>
)

function Materials({ topic: { id: topicId, cards, hasLab, hasMission, sheet } }: { topic: Topic }) {
  return (
    <footer class="course-materials">
      <LinkGroup label={texts.cards}>
        {cards.map(id => (
          <a href={pathTo(`/cards#${id}`)}>{cardIndex[id].title}</a>
        ))}
      </LinkGroup>
      {hasMission && (
        <LinkGroup label={texts.bots}>
          <a href={pathTo(`/bots#mission=${topicId}`)}>{texts.toBots}</a>
        </LinkGroup>
      )}
      {hasLab && (
        <LinkGroup label={texts.lab}>
          <a href={pathTo('/lab')}>{texts.toLab}</a>
        </LinkGroup>
      )}
      {sheet && (
        <LinkGroup label={texts.worksheet}>
          <a href={sheetPath({ sheet })}>{sheetTitle(sheet)}</a>
        </LinkGroup>
      )}
    </footer>
  )
}

const readState = () => ({ progress: loadProgress(), named: findTopic(currentFragment().slice(1)) })

export function CoursePage() {
  const [{ progress, named }, setState] = useState(readState)
  useEffect(() => {
    const controller = new AbortController()
    // Progress also changes in other tabs, and while the Back button's cache holds this page.
    for (const type of ['hashchange', 'storage', 'pageshow'])
      addEventListener(type, () => setState(readState()), controller)
    return () => controller.abort()
  }, [])
  const ahead = findNext(courseItems, progress)
  const next =
    (named && findNextInTopic(courseItems, progress, named.id)) ??
    ahead ??
    findNext(courseItems, { ...progress, lastPlayed: null })
  const topic = named ?? findTopic(next?.topicId ?? '') ?? topics[0] ?? fail('the course has no topic')
  const { name, question } = topicHeading(topic.id)
  const topicEnd = describeTopicEnd(topic.id, progress)
  const heading = useRef<HTMLHeadingElement>(null)
  // From here, one press of Tab reaches Continue.
  useLayoutEffect(() => heading.current?.focus({ preventScroll: true }), [topic])
  return (
    <div class="course">
      <UnsavedWorkNotice />
      <header class="topbar">
        <a class="course-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <b class="topbar-left">{texts.title}</b>
        <div class="topbar-right">
          <a class="link" href={pathTo('/cards#terms')}>
            {texts.glossary}
          </a>
          {!isStaticSite && (
            <a class="link" href={pathTo('/')}>
              {texts.toJoin}
            </a>
          )}
        </div>
      </header>
      <TopicList current={topic} nextId={next?.topicId} progress={progress} />
      <main>
        {ahead === null && (
          <p class="course-end">
            <b>{next === null ? texts.end.complete : texts.end.reached}</b>{' '}
            {texts.end.stars({
              count: sumBy(scoredItems, item => starsOf(item, progress)),
              total: 3 * scoredItems.length,
            })}{' '}
            {next !== null && texts.end.rest}
          </p>
        )}
        {ahead !== null && topicEnd !== null && <p class="course-end">{topicEnd}</p>}
        <header class="course-head">
          <div>
            <h1 ref={heading} tabIndex={-1}>
              {name}
            </h1>
            <p>{question}</p>
          </div>
          {next !== null && <ContinueTo item={next} topicId={topic.id} />}
        </header>
        {stepsOf(topic.id).map(step => (
          <StepSection
            key={`${topic.id} ${step.kind}`}
            topicId={topic.id}
            step={step}
            next={next}
            progress={progress}
          />
        ))}
        <BuildIt topicId={topic.id} />
        <Materials topic={topic} />
        <ProgressFileButtons onLoaded={() => setState(readState())} />
      </main>
    </div>
  )
}
