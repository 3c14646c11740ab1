// The part of the layout check that runs in the page. `layout-problems.ts` sends the source text of `PROBE_FUNCTIONS`
// to the browser, so they can call each other, but can use neither imports nor constants of this module.

import type { BoardSize } from '#shared/sim/model/view/board.ts'

export interface ProbeOptions {
  forbidScroll: boolean
  /** Selects what covers the page by design, such as an open menu. */
  overlays: string
  /** Selects what is not checked. */
  ignored: string
  boardSizes: readonly BoardSize[]
  boardTextPxMin: number
}

/** An element that can clip or scroll a part, as it was before any scrolling. Many parts share one. */
interface Container {
  element: Element
  box: DOMRect
  scroll: { x: number; y: number }
  overflow: { x: string; y: string }
  position: string
  isScroller: boolean
  /** Whether it has no box of its own that could clip anything. */
  isInline: boolean
  /** Whether it shortens its text by design, with an ellipsis. */
  shortensText: boolean
}

/** One line of a text, or a control. `box` is where it was before any scrolling. */
interface Part {
  element: Element
  box: DOMRect
  /** The element itself and the ancestors that can clip or scroll it, innermost first. */
  containers: readonly Container[]
  /** Returns where it is now. */
  measure(): DOMRect
}

/** The containers of the elements that one probe has seen. */
type ContainerCache = Map<Element, readonly Container[]>

function describe(element: Element): string {
  const name = [element.localName, ...element.classList].join('.')
  const owner = element.classList.length > 0 ? undefined : element.closest('[class]')?.classList[0]
  return `${owner === undefined ? '' : `.${owner} `}${name} "${element.textContent.trim().slice(0, 30)}"`
}

function containersOf(element: Element, cache: ContainerCache): readonly Container[] {
  const cached = cache.get(element)
  if (cached !== undefined) return cached
  const { position, display, overflowX, overflowY, textOverflow, webkitLineClamp } = getComputedStyle(element)
  const hasEllipsis = textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth
  const own: Container = {
    element,
    box: element.getBoundingClientRect(),
    scroll: { x: element.scrollLeft, y: element.scrollTop },
    overflow: { x: overflowX, y: overflowY },
    position,
    isScroller: /auto|scroll/.test(overflowX + overflowY),
    isInline: element instanceof HTMLElement && /^(inline|contents)$/.test(display),
    shortensText: overflowX !== 'visible' && (webkitLineClamp !== 'none' || hasEllipsis),
  }
  const parent =
    position === 'absolute' && element instanceof HTMLElement ? element.offsetParent : element.parentElement
  const isOutermost = position === 'fixed' || parent === null || parent === document.body
  const containers = [own, ...(isOutermost ? [] : containersOf(parent, cache))]
  cache.set(element, containers)
  return containers
}

function hasBackground(element: Element): boolean {
  const { backgroundColor, opacity } = getComputedStyle(element)
  return backgroundColor.startsWith('rgb(') && opacity !== '0'
}

/** Lists the elements that a sighted user can see, from `root` down. */
function listVisible(root: Element, ignored: string): Element[] {
  const { display, clipPath } = getComputedStyle(root)
  const isShown = display === 'contents' || root.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true })
  if (!isShown || clipPath === 'inset(50%)' || root.matches(ignored)) return []
  return [root, ...[...root.children].flatMap(child => listVisible(child, ignored))]
}

/** Returns the lines of an element's own text, without the font's padding above and below the glyphs. */
function linesOf(element: Element, cache: ContainerCache): Part[] {
  return [...element.childNodes].flatMap(node => {
    if (!(node instanceof Text) || node.data.trim() === '') return []
    const range = new Range()
    range.setStart(node, node.data.search(/\S/))
    range.setEnd(node, node.data.trimEnd().length)
    return [...range.getClientRects()].flatMap((line, index) => {
      const measure = (): DOMRect => {
        const { x, y, width, height } = range.getClientRects()[index] ?? line
        return new DOMRect(x, y + 0.2 * height, width, 0.6 * height)
      }
      return line.width > 0 ? [{ element, box: measure(), containers: containersOf(element, cache), measure }] : []
    })
  })
}

/** Reports a part that leaves its button or panel along one axis, or that no scrolling brings into view. */
function findOverflow({ element, box, containers }: Part, axis: 'x' | 'y'): string[] {
  const size = axis === 'x' ? 'width' : 'height'
  let inner = box
  const isWithin = (start: number, length: number): boolean =>
    inner[axis] >= start - 1 && inner[axis] + inner[size] <= start + length + 1
  let isInFlow = true
  let isFixed = false
  for (const { element: container, box: outer, scroll, overflow, position, isInline } of containers) {
    if (isInline) continue
    if (/auto|scroll/.test(overflow[axis])) {
      const isTooLow = outer.height < Math.min(box.height, 24) - 1
      if (isTooLow || !isWithin(outer[axis] - scroll[axis], Infinity))
        return [`clipped: ${describe(element)} by ${describe(container)}`]
      // A dialog that scrolls sideways is reported, so this names the cause.
      if (axis === 'y' || container.localName !== 'dialog') inner = outer
    } else if (!isWithin(outer[axis], outer[size])) {
      if (overflow[axis] !== 'visible') return [`clipped: ${describe(element)} by ${describe(container)}`]
      if (isInFlow && (container.matches('button, .button') || hasBackground(container)))
        return [`overflows: ${describe(element)} out of ${describe(container)}`]
    }
    isInFlow &&= position !== 'absolute'
    isFixed = position === 'fixed'
  }
  const root = document.documentElement
  const canScroll = (): boolean =>
    !isFixed && [root, document.body].every(page => getComputedStyle(page).overflowY !== 'hidden')
  const fits =
    axis === 'x'
      ? isWithin(0, root.clientWidth)
      : isWithin(0, root.clientHeight) || (isWithin(-scrollY, Infinity) && canScroll())
  return fits ? [] : [`outside the window: ${describe(element)}`]
}

/** Scrolls a part to the middle of the window, as a user could. */
function scrollToMiddle(part: Part): void {
  const root = document.documentElement
  for (const scroller of [...part.containers.flatMap(it => (it.isScroller ? it.element : [])), root]) {
    const { left, right, top, bottom } = part.measure()
    const view = scroller === root ? new DOMRect(0, 0, innerWidth, innerHeight) : scroller.getBoundingClientRect()
    scroller.scrollBy(Math.min(left - view.left, right - view.right), (top + bottom - view.top - view.bottom) / 2)
  }
}

/**
 * Reports a part that lies under another element for which `hides` holds, even after scrolling to it. It does not
 * scroll back, since the next part is usually nearby.
 */
function findCover(part: Part, overlays: string, hides: (other: Element) => boolean): string[] {
  const { element } = part
  /** Returns undefined if nothing covers the part, and null if it is out of view. */
  const lookForCover = (): Element | null | undefined => {
    const { x, y, width, height } = part.measure()
    const stack = document.elementsFromPoint(x + width / 2, y + height / 2)
    if (!stack.includes(element)) return null
    return stack.slice(0, stack.indexOf(element)).find(other => {
      const isRelated = element.contains(other) || other.contains(element)
      return !isRelated && other.closest(overlays)?.contains(element) !== false && hides(other)
    })
  }
  if (lookForCover() === undefined) return []
  scrollToMiddle(part)
  const cover = lookForCover()
  return cover ? [`covered: ${describe(element)} by ${describe(cover)}`] : []
}

/** Reports lines of text that lie on each other, among those that scroll together. */
function findOverlaps(lines: readonly Part[], overlays: string): string[] {
  const layerOf = ({ containers }: Part): Container | undefined =>
    containers.find(it => it.element.matches(overlays) || it.isScroller || /fixed|sticky/.test(it.position))
  const intersect = (a: DOMRect, b: DOMRect): boolean =>
    a.top + 1 < b.bottom && b.top + 1 < a.bottom && a.left + 2 < b.right && b.left + 2 < a.right
  const overlaps: string[] = []
  // Going down the page, a line can meet only the earlier ones that have not ended yet.
  let unfinished: Part[] = []
  for (const line of lines.toSorted((a, b) => a.box.top - b.box.top)) {
    unfinished = unfinished.filter(({ box }) => box.bottom > line.box.top)
    for (const other of unfinished)
      if (intersect(line.box, other.box) && line.element !== other.element && layerOf(line) === layerOf(other))
        overlaps.push(`overlaps: ${describe(other.element)} and ${describe(line.element)}`)
    unfinished.push(line)
  }
  return overlaps
}

/** Reports a control that is too small for a finger. Only the part of it that is in view is tried. */
function findSmallTarget({ element, box, containers }: Part, overlays: string): string[] {
  const views = containers.flatMap(it => (it.isScroller ? it.box : []))
  const otherElementAt = (offsetX: number, offsetY: number): Element | null => {
    const x = box.x + box.width / 2 + offsetX
    const y = box.y + box.height / 2 + offsetY
    const isInView = views.every(
      ({ left, right, top, bottom }) => x > left + 2 && x < right - 2 && y > top + 2 && y < bottom - 2,
    )
    const hit = isInView ? document.elementFromPoint(x, y) : null
    return element.contains(hit) || hit?.closest(overlays)?.contains(element) === false ? null : hit
  }
  const isUnder24 =
    (box.height < 23.5 && [-11, 11].some(offset => otherElementAt(0, offset) !== null)) ||
    (box.width < 23.5 && [-11, 11].some(offset => otherElementAt(offset, 0) !== null))
  if (element.matches('button, a.button') && isUnder24) return [`small: ${describe(element)}`]
  if (element.matches('.key, .button-primary, .button-halt') && box.height < 43.5)
    return [`action below 44 px: ${describe(element)}`]
  // A hit area must be 44 px high, unless another control occupies that space.
  const isUnused = (offset: number): boolean =>
    otherElementAt(0, offset)?.closest('button, a, input, select, textarea, label, summary, [tabindex]') === null
  const isExtended =
    box.height < 43.5 && element.matches('.button, .segmented button, .node-chips button, .session-strip button')
  return isExtended && [-21, 21].some(isUnused) ? [`reaches less than 44 px: ${describe(element)}`] : []
}

/** Reports a board, on a canvas or as an SVG, whose smallest text is rendered too small. */
function findSmallBoard(board: Element, { boardSizes, boardTextPxMin }: ProbeOptions): string[] {
  const box = board.getBoundingClientRect()
  const shape = board instanceof SVGSVGElement ? board.viewBox.baseVal : box
  const size = boardSizes.find(({ width, height }) => Math.abs((width / height) * shape.height - shape.width) < 3)
  if (size === undefined) return [`board of unknown size: ${describe(board)}`]
  const textPx = size.fontPxMin * Math.min(box.width / size.width, box.height / size.height)
  const fontScale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
  // With a large font, a board need not be wider than the window.
  const wantedPx = Math.min(boardTextPxMin * fontScale, (size.fontPxMin * innerWidth) / size.width)
  return textPx < Math.max(boardTextPxMin, wantedPx) - 0.2 ? [`board too small: text of ${textPx.toFixed(1)} px`] : []
}

/** Returns one line per problem of the topmost modal dialog or, if none is open, of the page. */
function probeLayout(options: ProbeOptions): string[] {
  const { overlays } = options
  const cache: ContainerCache = new Map()
  const modal = [...document.querySelectorAll('dialog[open]')].at(-1)
  const elements = listVisible(modal ?? document.body, options.ignored)
  const matching = (selector: string): Part[] =>
    elements
      .filter(element => element.matches(selector))
      .map(element => ({
        element,
        box: element.getBoundingClientRect(),
        containers: containersOf(element, cache),
        measure: () => element.getBoundingClientRect(),
      }))
      .filter(({ box }) => box.width > 0)
  const lines = elements
    .flatMap(element => linesOf(element, cache))
    .filter(({ containers }) => !containers.some(it => it.shortensText))
  const controls = matching('button, a[href], select, textarea, input:not([type=file])')
  const boards = matching('.live-board-frame, .board-picture:not(.live-board *)')
  // A board's handles are enlarged for a finger, also beyond the board's edge.
  const bounded = [...lines, ...controls, ...boards].filter(
    ({ element }) => !element.matches('.board-handle, .board-target'),
  )
  const { scrollHeight, clientHeight } = document.documentElement
  const { scrollWidth, clientWidth } = modal ?? document.documentElement
  const problems = [
    ...(options.forbidScroll && scrollHeight > clientHeight + 1 ? [`scrolls: ${scrollHeight} px high`] : []),
    ...(scrollWidth > clientWidth + 1 ? [`scrolls sideways: ${scrollWidth} px wide`] : []),
    ...bounded.flatMap(part => [...findOverflow(part, 'x'), ...findOverflow(part, 'y')]),
    ...findOverlaps(lines, overlays),
    ...controls.flatMap(control => findSmallTarget(control, overlays)),
    ...boards.flatMap(({ element }) => findSmallBoard(element, options)),
  ]
  // These checks come last, because they scroll.
  const windowScroll = { left: scrollX, top: scrollY }
  problems.push(
    ...lines.flatMap(line => findCover(line, overlays, hasBackground)),
    ...controls.flatMap(control => findCover(control, overlays, () => true)),
  )
  for (const [element, [own]] of cache) if (own?.isScroller === true) element.scrollTo(own.scroll.x, own.scroll.y)
  scrollTo(windowScroll)
  return problems
}

export const PROBE_FUNCTIONS = [
  describe,
  containersOf,
  hasBackground,
  listVisible,
  linesOf,
  findOverflow,
  scrollToMiddle,
  findCover,
  findOverlaps,
  findSmallTarget,
  findSmallBoard,
  probeLayout,
]
