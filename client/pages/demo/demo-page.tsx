import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { SegmentedControl } from '../../components/controls.tsx'
import { TopBar } from '../../components/panels.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { texts } from '#text/demo'
import type { DemoConnection } from './demo-connection.ts'
import { CLASS_VIEWS, sceneOf } from './scene.ts'
import type { View } from './scene.ts'
import { TourBar } from './tour-bar.tsx'
import { urlOfReplay, urlOfView, ViewFrame } from './view-frame.tsx'

/** How often the page looks for a part of the instructor view, which may still be loading. */
const LOOKUP_INTERVAL_MS = 250

/** Selects a cluster in the instructor view once, and outlines and reveals the part that `selector` matches. */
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
      const found = selector === undefined ? null : (page?.querySelector<HTMLElement>(selector) ?? null)
      if (found === null || found === outlined) return
      outlined = found
      Object.assign(found.style, { outline: '4px solid var(--accent)', outlineOffset: '4px', scrollMargin: '1rem' })
      found.scrollIntoView({ block: 'nearest' })
    }, LOOKUP_INTERVAL_MS)
    return () => {
      clearInterval(timer)
      if (outlined !== null) Object.assign(outlined.style, { outline: '', outlineOffset: '' })
    }
  }, [cluster, selector])
}

/** The demo class: one of its views at a time, and a tour through one round. */
export function DemoPage({ demo }: { demo: DemoConnection }) {
  const status = demo.status.value
  const keys = demo.keys.value
  const linkedUrl = demo.linkedUrl.value
  const scene = status && keys && sceneOf(status)
  const [chosenView, setView] = useState<View>('instructor')
  const urls = new Map<View, string>(keys === null ? [] : CLASS_VIEWS.map(view => [view, urlOfView(view, keys)]))
  if (status?.moment === 'replay' && status.incident) urls.set('replay', urlOfReplay(status.incident))
  // The student's debrief would score a simulated student's answers as the visitor's.
  if (status?.isOnScript === true && status.story !== null) urls.delete('student')
  if (linkedUrl !== null) urls.set('linked', linkedUrl.href)
  const activeView = urls.has(chosenView) ? chosenView : 'instructor'

  useLayoutEffect(() => setView(view => scene?.view ?? view), [scene?.view, status?.moment])
  useEffect(() => demo.post({ kind: 'visitor-plays', on: activeView === 'student' }), [activeView, keys])
  useLayoutEffect(() => {
    if (linkedUrl === null) return
    if (linkedUrl.pathname === pathTo('/')) return location.assign(pathTo('/'))
    const isProjector = linkedUrl.pathname === pathTo('/projector')
    if (isProjector) demo.linkedUrl.value = null
    setView(isProjector ? 'projector' : 'linked')
  }, [linkedUrl])
  const instructorFrame = useRef<HTMLIFrameElement>(null)
  useInstructorFocus(instructorFrame, scene?.cluster, scene?.highlight)

  const views = keys === null ? CLASS_VIEWS : [...urls.keys()]
  return (
    <div class="demo">
      <TopBar
        offersSignOut={false}
        left={<b>{texts.title}</b>}
        right={
          <>
            <SegmentedControl
              label={texts.view}
              options={views.map(value => ({ value, label: texts.views[value] }))}
              value={activeView}
              onChange={setView}
            />
            <a class="button button-quiet" href={pathTo('/')}>
              {texts.leave}
            </a>
          </>
        }
      />
      <main>
        <div class="demo-views">
          {keys !== null &&
            [...urls].map(([view, url]) => (
              <ViewFrame
                key={`${keys.instructor} ${view} ${url}`}
                view={view}
                url={url}
                keys={keys}
                isActive={view === activeView}
                takesFocus={view === scene?.view && (status?.moment === 'card' || view === 'replay')}
                // A second answer would end the tour before the first has had its effect.
                isLocked={status?.isOnScript === true && status.moment === 'answered'}
                {...(view === 'instructor' && { frameRef: instructorFrame })}
              />
            ))}
          <p class="demo-busy" role="status" hidden={keys !== null && !demo.isJumping.value}>
            {keys === null ? texts.starting : texts.jumping}
          </p>
        </div>
        <TourBar demo={demo} scene={scene} />
      </main>
    </div>
  )
}
