import type { IconName } from './icon.tsx'

/** Icons by fault type. Other types get a flag. Titles and fields are in the fault registry. */
const icons: { readonly [type: string]: IconName } = {
  partition: 'cut',
  'one-way': 'oneway',
  link: 'link-down',
  flapping: 'flapping',
  bridge: 'bridge',
  ring: 'ring',
  latency: 'delay',
  loss: 'loss',
  'burst-loss': 'spells',
  duplicate: 'duplicate',
  reorder: 'reorder',
  corrupt: 'corrupt',
  rate: 'funnel',
  hold: 'hold',
  adversary: 'eye',
  crash: 'crash',
  'power-cut': 'power',
  restart: 'again',
  pause: 'pause',
  'slow-node': 'slow',
  'clock-bump': 'bump',
  'clock-strobe': 'strobe',
  'clock-drift': 'skew',
}
export const faultIcon = (type: string): IconName => icons[type] ?? 'flag'
