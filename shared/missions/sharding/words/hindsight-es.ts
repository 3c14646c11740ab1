import type { DebriefWords } from './hindsight-en.ts'

export const rangeCount = (count: number): string => (count === 1 ? '1 rango' : `${count} rangos`)
const waited = (count: number): string =>
  count === 0 ? 'no esperaba nadie' : count === 1 ? 'esperaba 1' : `esperaban ${count}`
const youHad = (taken: number): string => (taken === 0 ? 'Nunca lo tuviste' : `Ya tuviste la época ${taken}`)
const iHad = (taken: number): string => (taken === 0 ? 'Nunca lo tuve' : `Ya tuve la época ${taken}`)

export const debrief: DebriefWords = {
  bets: {
    noYes: ['No', 'Sí'],
    arrived: (peer, range) => `¿Ha asumido ya ${peer} el rango ${range}?`,
    line: peer => `¿Cuántos clientes esperan en la ventanilla de ${peer}?`,
    howMany: ['Ninguno', '1 o 2', 'Más'],
    map: '¿Acierta tu mapa con los diez rangos?',
  },
  did: {
    gave: (range, to, waiting) => `Diste el rango ${range} a ${to} cuando en tu ventanilla ${waited(waiting)}.`,
    offered: to => `Ofreciste ayuda a ${to}.`,
    take: (range, epoch, taken) => `Asumiste el rango ${range} en la época ${epoch}. ${youHad(taken)}.`,
    confirm: (range, epoch, taken) =>
      `Solo dijiste «lo tengo» al rango ${range} en la época ${epoch}. ${youHad(taken)}.`,
    servedOn: range => `Seguiste atendiendo el rango ${range} cuando ya había salido.`,
  },
  believed: {
    serves: range => `Atendías el rango ${range}.`,
    owner: (range, owner) => `Tu mapa ponía el rango ${range} en ${owner}.`,
    gave: (range, to) => `Enviaste el rango ${range} a ${to}.`,
    calm: 'Nadie esperaba en tu ventanilla.',
    line: count => `En tu ventanilla ${waited(count)}.`,
    hotSpot: count => `${count} esperaban tu único rango.`,
  },
  was: {
    down: node => `${node} no estaba en marcha.`,
    desk: (node, waiting, ranges, onMap) =>
      `${node} tenía ${rangeCount(ranges)}${onMap === ranges ? '' : ` (tu mapa decía ${onMap})`}, y allí ${waited(waiting)}.`,
    onlyOne: to => `Era tu único rango: el trabajo solo pasó a ${to}.`,
    hotSpot: to => `Era tu único rango: la cola solo pasó a ${to}.`,
    hot: to => `Estaba caliente y se llevó su cola a ${to}. Da uno frío.`,
    later: to => `Nadie esperaba por ese rango: tu cola siguió igual. ${to} tenía sitio para los siguientes.`,
    neededMore: 'Había que copiarlo o partirlo.',
    line: (node, count) => `En ${node} ${waited(count)}.`,
    free: node => `La ventanilla de ${node} estaba libre.`,
    unserved: 'Era la copia más nueva.',
    oldCopy: 'Era una copia vieja, sin las escrituras posteriores.',
    servedToo: node => `${node} también lo atendía.`,
    notYet: node => `${node} aún no lo tenía.`,
    onNoDisk: 'No estaba en ningún disco.',
    heldBy: node => `Lo tenía ${node}.`,
    mapRight: 'Ningún rango tenía otro dueño.',
    moved: (range, believed, holder) => `El rango ${range} estaba en ${holder}, no en ${believed}.`,
    holds: (ranges, waiting) => `Tenía ${rangeCount(ranges)}; ${waited(waiting)}.`,
  },
  botLog: {
    give: (range, to) => `Doy el rango ${range} a ${to}.`,
    serveOn: range => `El rango ${range} va de camino. Mientras tanto lo atiendo.`,
    forget: (range, hasArrived) => `El rango ${range} ${hasArrived ? 'ha llegado' : 'está enviado'}. Tiro mi copia.`,
    take: (range, epoch, taken) => `Llega el rango ${range} en la época ${epoch}. ${iHad(taken)}. Lo asumo.`,
    confirm: (range, epoch, taken) =>
      `Llega el rango ${range} en la época ${epoch}. ${iHad(taken)}. Solo digo «lo tengo».`,
    keeps: ranges => `Mi cola es larga. Me quedo con mis ${ranges} rangos.`,
  },
}
