import type { StagePacket } from './scene.ts'

/** SVG outlines by packet family, centred on the origin with size 1. Shared by the panels and the stage. */
export const packetPaths: Record<StagePacket['family'], string> = {
  beat: 'M-.22-.44H.22A.44.44 0 0 1 .22.44H-.22A.44.44 0 0 1-.22-.44z',
  ask: 'M0-.72L.72 0L0 .72L-.72 0z',
  answer: 'M-.58-.46H.26L.72 0L.26.46H-.58z',
  order: 'M-.36-.6H.36L.7 0L.36.6H-.36L-.7 0z',
  client: 'M-.72-.46H.72V-.14A.14.14 0 0 0 .72.14V.46H-.72V.14A.14.14 0 0 0-.72-.14z',
}

/** Returns the SVG path of a row of dots within a packet of size 1. */
export const variantPath = (dots: number): string =>
  Array.from({ length: dots }, (_, index) => `M${(index - (dots - 1) / 2) * 0.38} -.16a.16 .16 0 1 0 .001 0z`).join('')

/** The SVG path of the violation icon: a cracked disc, centred on the origin and 18 px high. */
export const crackPath = 'M-1-9A9 9 0 0 0-4 8L-2 3L-5 0L0-4zM3-8.5A9 9 0 0 1 2 9L4 4L0 1L5-3z'
