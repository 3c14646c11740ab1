// The views of the demo class. Each is a real page in a frame, which is scaled down only in a low window.

import type { Ref } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { DEMO_CODE, DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { DemoKeys, TourIncident } from '#shared/wire/demo.ts'
import { withoutQueryCopy } from '../../boot/query-copy.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { fragmentLeadingTo } from '../../model/replay/address.ts'
import { pathTo } from '../../navigation/paths.ts'
import { PROGRESS_KEY } from '../../storage/progress.ts'
import { seatUrl } from '../../navigation/seat-urls.ts'
import { loadTheme, seatStorageKey, THEME_KEY } from '../../storage/seats.ts'
import { readKey, shortcutOf } from '../../model/read-key.ts'
import { language } from '#language'
import { texts } from '#text/demo'
import type { ClassView, View } from './scene.ts'

/** The height in px at which a view shows all that the tour talks about. */
const HEIGHT_MIN: Record<View, number> = { instructor: 600, student: 600, projector: 600, replay: 720, linked: 720 }
/** A view that would have to be smaller than this is not scaled at all, and scrolls. */
const SCALE_MIN = 0.7

export function urlOfView(view: ClassView, keys: DemoKeys): string {
  return view === 'student' ? seatUrl(DEMO_CODE, keys.student) : pathTo(`/${view}#${DEMO_CODE}.${keys[view]}`)
}

/** Returns the URL at which the replay plays up to the mistake. */
export const urlOfReplay = (incident: TourIncident): string =>
  pathTo(`/replay/${incident.recordingId}${fragmentLeadingTo(incident)}`)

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
  view: View
  url: string
  keys: DemoKeys
  /** A view that is not active stays loaded, but is hidden. */
  isActive: boolean
  /** Whether the visitor's next key is meant for this view. */
  takesFocus: boolean
  /** Whether the view can be seen but not pressed. */
  isLocked: boolean
  frameRef?: Ref<HTMLIFrameElement>
}

export function ViewFrame({ view, url, keys, isActive, takesFocus, isLocked, frameRef }: ViewFrameProps) {
  const box = useRef<HTMLDivElement>(null)
  const { height } = useSize(box)
  // A page that reloads or navigates leaves the demo, and the server refuses to be framed. A new frame starts over.
  const [attempt, setAttempt] = useState(0)
  const loadedFrame = useRef<EventTarget | null>(null)
  const onLoad = ({ currentTarget }: { currentTarget: HTMLIFrameElement }): void => {
    currentTarget.contentWindow?.addEventListener('keydown', offerSpaceToTour, true)
    if (loadedFrame.current === currentTarget) setAttempt(attempt + 1)
    loadedFrame.current = currentTarget
  }
  useEffect(() => {
    if (takesFocus && isActive) box.current?.querySelector('iframe')?.focus({ preventScroll: true })
  }, [takesFocus, isActive])
  // The focus can still be on this page: after a click beside the frame, or if the frame loaded late.
  useShortcutKeys(event => {
    const key = shortcutOf(event)
    if (takesFocus && isActive && !isLocked && /^\d$/.test(key))
      box.current?.querySelector('iframe')?.contentWindow?.dispatchEvent(new KeyboardEvent('keydown', { key }))
  })
  const fit = Math.min(1, height / HEIGHT_MIN[view])
  const scale = fit < SCALE_MIN ? 1 : fit
  return (
    <div class="demo-frame" ref={box} data-view={view} inert={!isActive}>
      <iframe
        lang={language}
        inert={isLocked}
        key={attempt}
        ref={frameRef ?? null}
        title={texts.views[view]}
        src={frameUrlOf(url, keys)}
        style={{ width: `${100 / scale}%`, height: `${100 / scale}%`, transform: `scale(${scale})` }}
        onLoad={onLoad}
      />
    </div>
  )
}
