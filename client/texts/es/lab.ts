import type { english } from '../lab.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  pageTitle: 'El laboratorio, Netsplit',
  title: 'Laboratorio: latidos y tiempos de espera',
  lead: 'Tres nodos envían latidos, y algunos llegan tarde. Un detector de fallos consulta cuánto lleva callado cada nodo, y sospecha de él al agotarse el tiempo de espera. Ninguno se ha caído: aquí toda sospecha es falsa.',
  dials: 'Lo que ajustas',
  interval: 'Un latido cada',
  slow: 'Latidos tardíos',
  min: 'Tarde al menos',
  max: 'Tarde como mucho',
  timeout: 'Tiempo de espera',
  seconds: value => `${value} s`,
  percent: value => `${value} %`,
  reset: 'Volver al inicio',
  again: 'Otra semilla',
  wrongly: 'de las consultas sospechan de un nodo vivo',
  noticed: 'hasta detectar una caída, de media',
  shareTitle: 'Sospechas falsas',
  shareNote: 'parte de las consultas, según el tiempo de espera',
  delayTitle: 'Hasta detectar una caída',
  delayNote: 'segundos, según el tiempo de espera',
  shareSpoken: (from, first, to, last, here, now) =>
    `La parte de consultas que sospechan baja de ${first} con una espera de ${from} a ${last} con ${to}. Con ${here} es ${now}.`,
  delaySpoken: (from, first, to, last, here, now) =>
    `El tiempo hasta detectar una caída sube de ${first} con una espera de ${from} a ${last} con ${to}. Con ${here} es ${now}.`,
  stripTitle: 'Una ejecución',
  stripNote: seconds => `sus primeros ${seconds} s; un trazo es un latido, una barra rayada una sospecha falsa`,
  stripSpoken: (node, heartbeats, suspicions) =>
    `${node}: ${heartbeats} latidos, ${suspicions} ${suspicions === 1 ? 'sospecha' : 'sospechas'}`,
  runs: (runs, seconds) => `${runs} ejecuciones de ${seconds} s cada una, los mismos latidos para toda espera.`,
  calculus: share => `La teoría predice ${share}.`,
  question: 'Un tiempo de espera más corto detecta antes una caída. ¿Qué cuesta? ¿Cuál elegirías?',
}
