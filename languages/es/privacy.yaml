# Spanish: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [omit*, omíta*, suprim*, eliminad*, se elimina, excluid*, se excluye,
  no (se incluye|figura|aparece|incluir|para), (solo|sólo) en]
copies: [copia*, versión, versiones, ejemplar*, acta (que|enviada|publicada|pública|remitida), web, tablón,
  publicación, difusión]
subjects:
  - arrears: [moros*, impag*, adeuda*, deuda* de, cuotas (pendientes|atrasadas), atrasos, embargo de, monitorio,
      apremio*, deudas, deudor, deudora, endeudad*, no ha pagado, debe … (euros|cuotas|recibos|alquiler|mensualidades),
      insolven*, subasta judicial, venta forzosa, dificultades económicas]
  - health: [baja (médica|por enfermedad|laboral), enfermedad, enferm*, hospitaliz*, diagnóstic*, cáncer, depresión,
      demencia, incapacidad, discapacidad, embarazada, padec*, sufre (de|un|una), asma, asmátic*, alergia*, alérgic*,
      diabet*, diabétic*, epilep*, esclerosis, párkinson, alzhéimer, autis*, vih, sida, leucemia, tumor, quimio*,
      diálisis, ictus, infarto, neumonía, ansiedad, trastorno, esquizofreni*, suicid*, alcohólic*, alcoholismo,
      drogadic*, toxicóman*, adicción, minusvalía, discapacitad*, silla de ruedas, es (ciego|ciega|sordo|sorda),
      (su estado|motivos|razones|problemas) de salud, en tratamiento, (sido|fue) (operad*|ingresad*),
      está (ingresad*|de baja), se recupera de]
  - relief: [ayuda* (social*|de emergencia|económica*), beneficencia, socorro*, renta mínima, indigen*, pobreza,
      ingreso mínimo, subsidio (de|por) desempleo, en paro, desemplead*, sin hogar, exclusión social,
      grado de dependencia]
  - children: [acogimiento*, custodia, tutela*, desamparo, paternidad, (su|sus) (hijo*|hija*)]
  - discipline: [disciplinari*, sancion*, sanción, amonesta*, apercibi*, expulsión, expulsad*, denuncia* (a|contra),
      queja* contra, robo, acoso, desahucio*, condenad*, detenid*, imputad*, acusad* de, en prisión, cárcel,
      antecedentes penales, multad*, estafa, fraude, hurto, alcoholemia, agresión, orden de alejamiento]
  - employment: [despid*, despedid*, cese de, finiquito*, (subida|aumento) (salarial|de sueldo), período de prueba,
      excedencia*]
  - belief: [musulmán, musulmana, judío, judía, es (católic*|evangélic*|cristian*|ateo|atea), budista,
      testigo* de jehová, convertid* al, (su|sus) (fe|religión|creencias), (motivos|razones) religios*, afiliad* (a|al)]
  - private-life: [homosexual, lesbiana, bisexual, transexual, es (gay|refugiad*|gitan*), solicitante de asilo,
      permiso de residencia, situación irregular, origen étnico, de etnia, divorci*, víctima de, malos tratos]
pronouns: [él, ella, le, su, sus, interesado, interesada, padece, sufre, tiene, debe, adeuda, está, es]
residents: [vecino, vecina, inquilino, inquilina, arrendatario, arrendataria, propietario, propietaria, ocupante,
  solicitante, la familia, matrimonio, viuda, alumno, alumna, el menor, la menor]
speech: [inform*, explic*, expone, expuso, indic*, present*, propone, propuso, pregunt*, señal*, manifiesta, manifestó,
  dice, dijo, coment*, responde, contesta, añade, habl*, interviene]
policy: [política*, estrategia*, campaña*, prevención, sensibilización, estadística*, asociación, programa*, ordenanza*,
  reglamento*, lucha contra, contra el, charla*, (personas|niños|vecinos|pacientes|mayores) (con|que), número de]
streets: [calle, c/, avenida, avda., av., plaza, paseo, camino, carretera, ronda, travesía, urbanización]
dwellings: ['(piso[s]|vivienda[s]|apartamento[s]|puerta|parcela[s]) [nº|n.º|número] #']
beforePlaces: [en]
placeWords: [calle, avenida, colegio, centro, hospital, residencia, fundación]
