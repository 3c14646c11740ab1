/** Every piece the pages build with. */
export { Blocked } from './class/blocked.tsx'
export { Icon } from './icon.tsx'
export type { IconName, IconProps } from './icon.tsx'
export { Mark, Wordmark } from './stage/brand.tsx'
export { MiniTopology, NodeGlyph, PacketGlyph } from './stage/glyphs.tsx'
export type { MiniTopologyProps, NodeGlyphProps, PacketFamily, PacketGlyphProps } from './stage/glyphs.tsx'
export { Button, KeyButton, Segmented, Slider } from './controls.tsx'
export type { ButtonProps, KeyButtonProps, SegmentedProps, SliderProps } from './controls.tsx'
export { BreachItem, Card, Notice, RequestTicket } from './slips.tsx'
export type { BreachItemProps, CardProps, NoticeProps, RequestTicketProps } from './slips.tsx'
export { ClockDigits, FaultChip, Lamp, LampGlyph, LinkBadge, Meter, Plate, TopBar } from './panels.tsx'
export type {
  ClockDigitsProps,
  FaultChipProps,
  LampProps,
  LinkBadgeProps,
  MeterProps,
  PlateProps,
  TopBarProps,
} from './panels.tsx'
export { CodeBoxes, spaced } from './class/code-boxes.tsx'
export type { CodeBoxesProps } from './class/code-boxes.tsx'
export { CopyLink } from './class/copy-link.tsx'
export type { CopyLinkProps } from './class/copy-link.tsx'
export { QrCode } from './class/qr-code.tsx'
export type { QrCodeProps } from './class/qr-code.tsx'
export { Timeline } from './timeline/timeline.tsx'
export type { TimelineProps } from './timeline/timeline.tsx'
export type { TimelineBand } from './timeline/timeline-band.tsx'
export { FilePick } from './file-pick.tsx'
export type { FilePickProps } from './file-pick.tsx'
export { Rift } from './stage/rift.tsx'
export { Sheet } from './sheet.tsx'
export type { SheetProps } from './sheet.tsx'
export { Tally } from './tally.tsx'
export type { TallyProps } from './tally.tsx'
export { Verdict } from './verdict.tsx'
export type { VerdictProps } from './verdict.tsx'
export { FogPanel } from './stage/fog-panel.tsx'
export type { FogPanelProps } from './stage/fog-panel.tsx'
export { Stage, nodeWords } from './stage/stage.tsx'
export type { StageProps } from './stage/stage.tsx'
