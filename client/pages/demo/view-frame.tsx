// The views of the demo class. Each is a real page in a frame, laid out at the size of a real screen and scaled to fit.

import type { Ref } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { DEMO_CODE, DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { Culprit, DemoKeys } from '#shared/wire/demo.ts'
import { withoutQueryCopy } from '../../boot/query-copy.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { replayFragment } from '../../model/replay/address.ts'
import { pathTo } from '../../navigation/paths.ts'
import { PROGRESS_KEY } from '../../storage/progress.ts'
import { seatUrl } from '../../navigation/seat-urls.ts'
import { loadTheme, seatStorageKey, THEME_KEY } from '../../storage/seats.ts'
import { readKey } from '../../model/read-key.ts'
import { readFontScale } from '../../style/rem.ts'
import { language } from '#language'

export const VIEWS = ['instructor', 'projector', 'student'] as const
export type View = (typeof VIEWS)[number]

/** The smallest screen that a view is laid out for. In a smaller frame, it is scaled down. */
export interface ScreenSize {
  width: number
  height: number
}

export function urlOfView(view: View, keys: DemoKeys): string {
  return view === 'student' ? seatUrl(DEMO_CODE, keys.student) : pathTo(`/${view}#${DEMO_CODE}.${keys[view]}`)
}

export const urlOfReplay = ({ recordingId, incidentId }: Culprit): string =>
  pathTo(`/replay/${recordingId}${replayFragment({ decision: incidentId })}`)

/** Returns the URL of the frame that loads a page. Its storage starts as in a browser that has played before. */
function frameUrlOf(page: string, { student }: DemoKeys): string {
  const parameters = new URLSearchParams({
    page: withoutQueryCopy(page),
    [THEME_KEY]: loadTheme(),
    [PROGRESS_KEY]: JSON.stringify({ coached: [DEMO_MISSION_ID] }),
    [seatStorageKey(DEMO_CODE)]: JSON.stringify(student),
  })
  return pathTo(`/demo-view#${parameters.toString()}`)
}

/** Repeats a press of Space in a frame on this page. If the tour uses it, the view does not get it. */
function offerSpaceToTour(event: KeyboardEvent): void {
  // The frame has its own `Element` class, so `instanceof` would fail.
  const target = event.target as Partial<Element>
  if (readKey(event) !== ' ' || target.closest?.('input, textarea, select, dialog')) return
  const press = { key: ' ', code: 'Space', repeat: event.repeat, cancelable: true }
  if (dispatchEvent(new KeyboardEvent('keydown', press))) return
  event.preventDefault()
  event.stopImmediatePropagation()
}

interface ViewFrameProps {
  title: string
  url: string
  keys: DemoKeys
  screen: ScreenSize
  isInert?: boolean
  /** Whether Space continues the tour even if this frame has the focus. */
  sharesSpace?: boolean
  frameRef?: Ref<HTMLIFrameElement>
}

export function ViewFrame({
  title,
  url,
  keys,
  screen,
  isInert = false,
  sharesSpace = false,
  frameRef,
}: ViewFrameProps) {
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(box)
  // A page that reloads or navigates leaves the demo, and the server refuses to be framed. A new frame starts over.
  const [attempt, setAttempt] = useState(0)
  const loadedFrame = useRef<EventTarget | null>(null)
  const onLoad = ({ currentTarget }: { currentTarget: HTMLIFrameElement }): void => {
    if (sharesSpace) currentTarget.contentWindow?.addEventListener('keydown', offerSpaceToTour, true)
    if (loadedFrame.current === currentTarget) setAttempt(attempt + 1)
    loadedFrame.current = currentTarget
  }
  const scale = Math.min(1, Math.min(width / screen.width, height / screen.height) / readFontScale())
  const size = scale > 0 ? { width: width / scale, height: height / scale } : screen
  return (
    <div class="demo-frame" ref={box} inert={isInert}>
      <iframe
        lang={language}
        key={attempt}
        ref={frameRef ?? null}
        title={title}
        src={frameUrlOf(url, keys)}
        style={{ width: `${size.width}px`, height: `${size.height}px`, transform: `scale(${scale || 1})` }}
        onLoad={onLoad}
      />
    </div>
  )
}
