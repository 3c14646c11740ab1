import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Alguien guarda un cerrojo, alguien un archivo, y los demás son operarios. Los clientes quieren sumar uno a la cuenta del archivo. Un operario obtiene el cerrojo, lee, trabaja y escribe. El cerrojo es un permiso: se acaba solo. Pero un operario puede dormirse, despertar y seguir creyendo que el cerrojo es suyo.',
  ruleCard: {
    title: 'Reglas del permiso',
    rules: [
      { strong: 'El cerrojo es un permiso:', rest: time => `se acaba solo tras ${time('leaseMs')}.` },
      {
        strong: 'El operario cuenta desde que pide,',
        rest: 'el cerrojo desde que lo da. Así el operario para primero.',
      },
      { strong: 'Escribe solo mientras dure.', rest: 'Mira el reloj justo antes.' },
      { strong: 'Cada permiso lleva un número más alto.', rest: 'Viaja con cada lectura y escritura.' },
      { strong: 'El archivo rechaza', rest: 'un número menor que otro que haya visto.' },
    ],
  },
  roles: {
    worker: {
      name: 'Operario',
      description: 'Eres un operario: consigue el cerrojo y escribe solo mientras dure tu permiso.',
      ruleCard: {
        title: 'Reglas del operario',
        rules: [
          { strong: 'El cerrojo es un permiso:', rest: time => `${time('leaseMs')} desde tu última petición.` },
          { strong: 'Escribe solo mientras dure.', rest: 'Si acabó, pide otro.' },
          {
            strong: time => `Trabajar lleva ${time('workMs')}.`,
            rest: time => `Empieza si quedan ${time('marginMs')}, o pide otro.`,
          },
          { strong: '¿No hay clientes?', rest: 'Devuelve el cerrojo: otros esperan.' },
          { strong: 'Una escritura puede llegar tarde.', rest: 'La para el número de tu permiso.' },
        ],
      },
    },
    lock: {
      name: 'Cerrojo',
      description: 'Guardas el cerrojo: un solo permiso cada vez, y el siguiente en cuanto puedas.',
      ruleCard: {
        title: 'Reglas del cerrojo',
        rules: [
          { strong: 'Un permiso dura', rest: time => `${time('leaseMs')} desde que lo das, o hasta que lo devuelvan.` },
          { strong: 'Mientras corre,', rest: 'pon a los demás en cola. Quien calla puede estar vivo.' },
          { strong: 'Cuando acaba,', rest: 'dáselo enseguida al primero de la cola.' },
          { strong: 'Cada permiso lleva un número más alto.', rest: 'El último está en el disco.' },
        ],
      },
    },
    file: {
      name: 'Archivo',
      description: 'Guardas el archivo: que no escriba quien ya perdió el cerrojo. Para eso tienes un solo número.',
      ruleCard: {
        title: 'Reglas del archivo',
        rules: [
          { strong: 'Cada permiso lleva un número,', rest: 'más alto que el anterior.' },
          { strong: 'Una lectura también lo muestra.', rest: 'Quien lee parte de lo que vio.' },
          { strong: 'Rechaza uno menor que el más alto.', rest: 'No necesitas reloj.' },
          { strong: 'Acepta los demás,', rest: 'y pronto: el permiso corre.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Deja que la red copie las cartas al archivo. Una copia no cambia nada, si llega a tiempo.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Haz lentas algunas cartas al archivo. Llegarán cuando el cerrojo ya sea de otro.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pausa a quien tiene el cerrojo mientras trabaja. Que quien guarda el cerrojo cuente qué ve.',
      faultType: 'pause',
      question: 'Quien tiene el cerrojo calla. ¿Cuándo puede pasar al siguiente operario?',
      answers: ['Enseguida', 'Cuando acabe el permiso', 'Solo cuando lo devuelva'],
    },
    {
      atMs: 100_000,
      cue: 'Retrasa todo lo que envía al archivo quien tiene el cerrojo. Escribe a tiempo, y su escritura llega tarde.',
      faultType: 'latency',
      question: 'Miró su reloj y escribió a tiempo. ¿Quién puede parar la escritura tardía?',
      answers: ['Quien la envió', 'El cerrojo', 'El archivo'],
    },
  ],
  questions: [
    {
      question:
        'Los relojes difieren unos segundos y van al mismo ritmo. ¿Desde cuándo debe contar su permiso un operario?',
      facts: 'lease-kept',
      answers: ['Desde su petición', 'Desde que le llega el permiso', 'Desde la hora que dice el cerrojo'],
    },
    {
      question: 'Con un permiso de diez minutos, ¿sobraría el número de barrera?',
      facts: 'fencing-monotonic',
      answers: ['Sí, nadie duerme tanto', 'No, una escritura puede tardar más', 'Sí, si los relojes son exactos'],
    },
    {
      question:
        'El archivo respondió a una lectura con el número 8. Luego llega una escritura con el 7. ¿Por qué rechazarla?',
      facts: 'no-lost-update',
      answers: ['Su cuenta es muy baja', 'Quien tiene el 8 escribiría encima', 'El cerrojo se lo ha pedido al archivo'],
    },
    {
      question: 'El cerrojo se concede antes de tiempo, y el archivo comprueba cada número. ¿Qué sale mal?',
      facts: 'one-holder',
      answers: ['Se pierden sumas', 'Se rechaza trabajo y se repite', 'Nada en absoluto'],
    },
  ],
  glossary: {
    cerrojo: 'Quien lo tiene puede cambiar algo, y los demás deben esperar.',
    permiso:
      'Un cerrojo que se acaba solo tras un tiempo fijo. Así quien desaparece no bloquea a los demás para siempre.',
    'número de barrera':
      'Un número que sube con cada permiso. El almacén rechaza uno menor que el más alto que ha visto.',
    secuenciador: 'Así llama el servicio de cerrojos Chubby a su número de barrera.',
    'pausa de proceso': 'Un programa se detiene, por ejemplo para limpiar su memoria. No se da cuenta.',
    'actualización perdida': 'Dos leen el mismo valor y los dos escriben. La segunda escritura borra la primera.',
  },
}
