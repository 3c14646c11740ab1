import type { RefObject } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { DEMO_STUDENT_COUNT } from '#shared/wire/demo.ts'
import type { Moment } from '#shared/wire/demo.ts'
import { Button, SegmentedControl } from '../../components/controls.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { Icon } from '../../components/icon.tsx'
import { TopBar } from '../../components/panels.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { texts } from '#text/demo'
import type { DemoConnection } from './demo-connection.ts'
import { SCENES, TourBar } from './tour-bar.tsx'
import { urlOfReplay, urlOfView, ViewFrame, VIEWS } from './view-frame.tsx'
import type { ScreenSize, View } from './view-frame.tsx'

type Layout = View | 'all'

/** A laptop's screen, and the smallest ones that the views support at full size. */
const LAPTOP: ScreenSize = { width: 1366, height: 768 }
const SMALL_LAPTOP: ScreenSize = { width: 1024, height: 600 }
const PHONE: ScreenSize = { width: 320, height: 480 }
/** On a shorter screen, the replay's controls leave no room for its board. */
const TALL_PHONE: ScreenSize = { width: 320, height: 720 }

/** How often the page looks for a part of the instructor view, which may still be loading. */
const LOOKUP_INTERVAL_MS = 250

const openClass = (): void => location.assign(pathTo('/instructor'))

/** Selects a cluster in the instructor view once, and outlines the part of that view that `selector` matches. */
function useInstructorFocus(frame: RefObject<HTMLIFrameElement | null>, cluster?: string, selector?: string): void {
  useEffect(() => {
    let isSelected = cluster === undefined
    let outlined: HTMLElement | null = null
    const timer = setInterval(() => {
      const page = frame.current?.contentDocument
      const rows = isSelected ? [] : [...(page?.querySelectorAll<HTMLElement>('.cluster-row') ?? [])]
      const row = rows.find(candidate => candidate.querySelector('b')?.textContent === cluster)
      row?.click()
      isSelected ||= row?.ariaPressed === 'true'
      outlined = selector === undefined ? null : (page?.querySelector<HTMLElement>(selector) ?? null)
      if (outlined !== null) Object.assign(outlined.style, { outline: '4px solid var(--accent)', outlineOffset: '4px' })
    }, LOOKUP_INTERVAL_MS)
    return () => {
      clearInterval(timer)
      if (outlined !== null) Object.assign(outlined.style, { outline: '', outlineOffset: '' })
    }
  }, [cluster, selector])
}

/** The demo class: the three views of a class, and a tour through its first lesson. */
export function DemoPage({ demo }: { demo: DemoConnection }) {
  const [layout, setLayout] = useState<Layout>('all')
  const moment = demo.moment.value
  const status = demo.status.value
  const keys = demo.keys.value
  const linkedUrl = demo.linkedUrl.value
  const { largeView, highlight } = SCENES[moment]
  const activeView = layout === 'all' ? largeView : layout
  const smallViews = VIEWS.filter(view => view !== activeView)
  const show = (next: Layout): void => {
    demo.linkedUrl.value = null
    setLayout(next)
  }
  const goTo = (next: Moment): void => {
    show('all')
    demo.goTo(next)
  }

  useEffect(() => demo.setVisitorPlaying(activeView === 'student'), [activeView])
  useEffect(() => {
    if (linkedUrl?.pathname === pathTo('/projector')) show('projector')
    if (linkedUrl?.pathname === pathTo('/')) location.assign(pathTo('/'))
  }, [linkedUrl])
  const instructorFrame = useRef<HTMLIFrameElement>(null)
  const isAtMoment = !demo.isBusy && status?.isOnScript === true
  useInstructorFocus(
    instructorFrame,
    isAtMoment && moment === 'violation' ? status.culprit?.cluster : undefined,
    isAtMoment ? highlight : undefined,
  )

  // In the last step the replay takes the instructor view's place, where the visitor can watch the projector follow it.
  const replayed = status?.moment === 'replay' ? status.culprit : null
  const isReplay = (view: View): boolean => view === 'instructor' && replayed !== null
  const isNarrow = useMediaQuery('(max-width: 60em)')
  const screenOf = (view: View): ScreenSize => {
    if (isReplay(view) && isNarrow) return TALL_PHONE
    if (view !== layout) return LAPTOP
    return view === 'student' ? PHONE : SMALL_LAPTOP
  }
  const options = (['all', ...VIEWS] as const).map(value => ({ value, label: texts.layouts[value] }))
  return (
    <div class="demo">
      <TopBar
        offersSignOut={false}
        tall
        left={
          <>
            <b>{texts.title}</b> <span class="demo-count">{texts.students({ count: DEMO_STUDENT_COUNT })}</span>
          </>
        }
        right={
          <>
            <SegmentedControl label={texts.layout} options={options} value={layout} onChange={show} />
            <a class="button button-quiet" href={pathTo('/')}>
              {texts.leave}
            </a>
            <Button onClick={openClass}>{texts.openClass}</Button>
          </>
        }
      />
      <main>
        <div class={layout === 'all' ? 'demo-views' : 'demo-views is-single'}>
          {VIEWS.map(view => (
            // A frame reloads if it is moved in the document, so only its place in the grid changes.
            <section
              key={view}
              class={view === activeView ? 'demo-view is-large' : `demo-view is-small-${smallViews.indexOf(view)}`}
              data-view={view}
              inert={linkedUrl !== null || (layout !== 'all' && view !== layout)}
            >
              <button type="button" title={texts.fullSize} onClick={() => show(view)}>
                <b>{texts.views[view].name}</b> <span>{texts.views[view].note}</span> <Icon name="expand" />
              </button>
              {keys !== null && (
                <ViewFrame
                  key={`${keys.instructor} ${isReplay(view)}`}
                  title={texts.views[view].name}
                  url={replayed && isReplay(view) ? urlOfReplay(replayed) : urlOfView(view, keys)}
                  keys={keys}
                  screen={screenOf(view)}
                  isInert={view !== activeView}
                  sharesSpace={!isReplay(view)}
                  {...(view === 'instructor' && { frameRef: instructorFrame })}
                />
              )}
            </section>
          ))}
          {linkedUrl !== null && keys !== null && (
            <section class="demo-linked">
              <Button kind="quiet" icon="left" onClick={() => show(layout)}>
                {texts.backToClass}
              </Button>
              <ViewFrame
                key={linkedUrl.href}
                title={texts.linkedPage}
                url={linkedUrl.href}
                keys={keys}
                screen={LAPTOP}
              />
            </section>
          )}
          <p class="demo-busy" role="status" hidden={!demo.isBusy}>
            {moment === 'lobby' && status === null ? texts.starting : texts.jumping}
          </p>
        </div>
        <TourBar demo={demo} goTo={goTo} openClass={openClass} isHidden={layout !== 'all'} />
      </main>
    </div>
  )
}
