# Finnish: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [poistettu, poistetaan, (jätetty|jätetään) pois, peitetty, peitetään,
  ei (sisälly|näy|liitetä|lähetetä|laiteta), ei mukana]
copies: ['*versio*', '*kappaleesta', '*kappaleeseen', (julkise*|jaettava*|lähetettävä*) pöytäkirja*, '*verkkosivu*',
  verkossa, verkkoon, ilmoitustaulu*]
subjects:
  - arrears: ['*rästi*', velkaa, maksamatt*, perintä*, perinnä*, ulosot*, maksusuunnitelma*]
  - health: [sairausloma*, sairaus, sairauden, sairastu*, sairaala*, diagnoo*, syöpä*, masennu*, muistisaira*,
      päihdeongelm*, lääkärintodistu*, työkyvyt*, raskaana]
  - relief: [toimeentulotu*, köyhäinapu*, köyhäinavu*, vaivaisapu*, asumistu*, varaton, vähävarai*]
  - children: [huostaanot*, sijaisperhe*, lastensuojeluilmoitu*, huoltajuu*, elatusa*, isyyden,
      (hänen|heidän) (lapse*|poika*|tyttäre*)]
  - discipline: [varoitu*, kurinpi*, erottami*, rikosilmoitu*, varkau*, kavallu*, häirin*, häätö*, häädö*,
      hallintaanot*]
  - employment: [irtisano*, työsuhteen (purk*|päättä*), henkilöstöasia*, palkankorotu*, koeaika*, koeaja*, lomautu*]
